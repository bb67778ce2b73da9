package dev.glomers.guest.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.support.cleanup.CleanupScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDirectoriesTest {
  private final ProcessBuilder node = new ProcessBuilder("node");

  @Test
  void sharedDirectoryIsThatOfMaelstrom() throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      NodeDirectories.SHARED.applyTo(node, scope);
    }
    assertThat(node.directory().toPath()).isEqualTo(CleanupScope.systemDirectory());
    assertThat(node.environment().get("TMPDIR")).isEqualTo(System.getenv("TMPDIR"));
  }

  @Test
  void exportedDataDirectoryKeepsTheFilesOfEachRun(@TempDir Path directory) throws IOException {
    Path exported = directory.resolve("data");

    runNodeThatWritesAJournal(NodeDirectories.SHARED, exported.toString());
    runNodeThatWritesAJournal(NodeDirectories.SHARED, exported.toString());

    assertThat(exported.resolve("run-1/n0.journal")).exists();
    assertThat(exported.resolve("run-2/n0.journal")).exists();
  }

  @Test
  void relativeDataDirectoryIsInTheWorkingDirectory() throws IOException {
    Path ofRun = runNodeThatWritesAJournal(NodeDirectories.PRIVATE, "target");
    assertThat(ofRun).hasParentRaw(Path.of("target").toAbsolutePath());
  }

  @Test
  void onlyANodeWithATemporaryJournalCountsAsDurable(@TempDir Path directory) throws IOException {
    node.environment().put("GLOMERS_DATA_DIR", directory.toString());
    Files.createFile(directory.resolve("n10@txn@gossip.journal"));
    assertThat(NodeDirectories.hasTemporaryJournal(node, "n10")).isTrue();
    assertThat(NodeDirectories.hasTemporaryJournal(node, "n1")).isFalse();
  }

  @Test
  void filesAreDeletedIfNoDataDirectoryIsExported() throws IOException {
    assertThat(runNodeThatWritesAJournal(NodeDirectories.SHARED, "")).doesNotExist();
  }

  @Test
  void privateClusterLeavesTheExportedDirectoryAsItWas(@TempDir Path exported) throws IOException {
    Path usersFile = Files.createFile(exported.resolve("n0.journal"));

    Path ofRun = runNodeThatWritesAJournal(NodeDirectories.PRIVATE, exported.toString());

    assertThat(ofRun).hasParentRaw(exported);
    assertThat(exported.toFile().listFiles()).containsExactly(usersFile.toFile());
  }

  /** Returns the data directory that the node got. */
  private Path runNodeThatWritesAJournal(NodeDirectories directories, String exported)
      throws IOException {
    node.environment().put("GLOMERS_DATA_DIR", exported);
    try (CleanupScope scope = CleanupScope.open()) {
      directories.applyTo(node, scope);
      Path ofRun = Path.of(node.environment().getOrDefault("GLOMERS_DATA_DIR", ""));
      Files.createFile(ofRun.resolve("n0.journal"));
      return ofRun;
    }
  }
}
