package dev.glomers.check.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Parts;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProjectFiles;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HashKeyTest {
  @TempDir Path directory;

  private String hashWithKeyIn(String name) {
    return HashKey.readOrCreate(directory.resolve(name)).hash("4711");
  }

  @Test
  void keyIsPrivateAndLastsAndDiffersBetweenUsers() throws IOException {
    assertThat(hashWithKeyIn("mine"))
        .isEqualTo(hashWithKeyIn("mine"))
        .isNotEqualTo(hashWithKeyIn("yours"));
    assertThat(Files.getPosixFilePermissions(directory.resolve("mine/key")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void emptyKeyIsReplaced() throws IOException {
    Files.createFile(Files.createDirectory(directory.resolve("mine")).resolve("key"));

    assertThat(hashWithKeyIn("mine")).isEqualTo(hashWithKeyIn("mine"));
    assertThat(directory.resolve("mine/key")).isNotEmptyFile();
  }

  @Test
  void keyThatCannotBeStoredIsStillRandom() throws IOException {
    Files.createFile(directory.resolve("file"));

    assertThat(hashWithKeyIn("file")).isNotEqualTo(hashWithKeyIn("file"));
  }

  @Test
  void hashesOfAPassConfirmNoGuessOfAVariableOrOfAFile() throws IOException {
    Path envFile = Files.writeString(directory.resolve(".env"), "PASSWORD=letmein");
    FileSnapshot files = ProjectFiles.inputs(List.of(directory));

    InputHashes hashes =
        new RememberedPasses(
                directory, CacheDirectory.ofProject(directory), /* isOfProject= */ true)
            .hash(Parts.find().get("1"), new Inputs(Map.of("$MY_PIN", "4711"), files));

    assertThat(hashes.byName())
        .containsKeys("$MY_PIN", "./.env")
        .doesNotContainValue(Sha256.of("4711"))
        .doesNotContainValue(files.hashOf(envFile));
  }

  @Test
  void otherKeyIsTheOnlyChangeThatIsNamed() {
    InputHashes today =
        new InputHashes(new TreeMap<>(Map.of(InputHashes.KEY, "aaaa", "./node.py", "bbbb")));

    assertThat(today.changedSince(Map.of(InputHashes.KEY, "cccc", "./node.py", "dddd")))
        .containsExactly(InputHashes.KEY);
  }
}
