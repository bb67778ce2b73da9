package dev.glomers.check.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProjectFiles;
import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files a check reads again. A write behind an old snapshot reveals such a read. */
class FileHashCacheTest {
  @TempDir Path root;
  @TempDir Path keyDirectory;
  private Path file;
  private FileSnapshot snapshot;
  private Instant now;

  @BeforeEach
  void writeFile() throws IOException {
    file = Files.writeString(root.resolve("node.py"), "old");
    snapshot = ProjectFiles.inputs(List.of(root));
    now = Files.getLastModifiedTime(file).toInstant().plus(Duration.ofHours(1));
  }

  private Map<Path, String> hashInNewCheck(FileSnapshot files) {
    ProgressStore store = new ProgressStore(CacheDirectory.ofProject(root));
    HashKey key = HashKey.readOrCreate(keyDirectory);
    return new FileHashCache(store, key, Clock.fixed(now, ZoneOffset.UTC)).hashAll(files);
  }

  @Test
  void fileIsReadAgainOnlyIfItsStampHasChanged() throws IOException {
    Map<Path, String> first = hashInNewCheck(snapshot);
    Files.writeString(file, "edited");

    assertThat(hashInNewCheck(snapshot)).isEqualTo(first);
    assertThat(hashInNewCheck(ProjectFiles.inputs(List.of(root)))).isNotEqualTo(first);
  }

  @Test
  void stampOfAFileThatWasJustWrittenIsNotTrusted() throws IOException {
    now = Files.getLastModifiedTime(file).toInstant();
    Map<Path, String> first = hashInNewCheck(snapshot);
    Files.writeString(file, "new");
    now = now.plus(Duration.ofHours(1));

    assertThat(hashInNewCheck(snapshot)).isNotEqualTo(first);
  }

  @Test
  void otherFileWithTheSameSizeAndTimesIsRead() throws IOException {
    Map<Path, String> first = hashInNewCheck(snapshot);
    Files.move(file, root.resolve("node.py.bak"));
    Files.writeString(file, "new");

    assertThat(hashInNewCheck(snapshot)).isNotEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[1]", "{\"a\": null}", "{\"a"})
  void damagedCacheIsHarmless(String text) throws IOException {
    Map<Path, String> first = hashInNewCheck(snapshot);
    Files.writeString(root.resolve(".glomers-cache/keyed-file-hashes"), text);

    assertThat(hashInNewCheck(snapshot)).isEqualTo(first);
  }
}
