package dev.glomers.guest.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.support.cleanup.CleanupScope;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | /home/me/run.sh: 2: exec: ./echo.py: not found
          true  | /home/me/run.sh: line 2: /start/echo.py: No such file or directory
          true  | /home/me/run.sh:2: no such file or directory: ./echo.py
          true  | python3: can't open file '/private/start/echo.py': [Errno 2] No such file or directory
          true  | Error: Cannot find module '/start/echo.py'
          true  | Error: Unable to access jarfile echo.py
          false | Error: Unable to access jarfile target/unbuilt.jar
          false | Error: Cannot find module '/home/start/echo.py'
          false | echo.py: open /home/you/echo.log: no such file or directory
          false | panicked at echo.py:3:5: No such file or directory
          false | SyntaxError in echo.py
          """)
  void onlyARelativePathOfTheProjectIsMissedInTheWorkingDirectory(
      boolean isMissed, String error, @TempDir Path project) throws IOException {
    Files.createFile(project.resolve("echo.py"));
    node.command(project.resolve("run.sh").toString()).directory(new File("/start"));

    assertThat(NodeDirectories.missedProjectFile(node, error)).isEqualTo(isMissed);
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
