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
  void exportedDataDirectoryGetsANewSubdirectoryAndKeepsItsFiles(@TempDir Path exported)
      throws IOException {
    Path usersFile = Files.createFile(exported.resolve("n0.journal"));
    node.environment().put("GLOMERS_DATA_DIR", exported.toString());

    try (CleanupScope scope = CleanupScope.open()) {
      NodeDirectories.SHARED.applyTo(node, scope);
      Path ofRun = Path.of(node.environment().getOrDefault("GLOMERS_DATA_DIR", ""));
      assertThat(ofRun).hasParent(exported).isEmptyDirectory();
    }

    assertThat(exported.toFile().listFiles()).containsExactly(usersFile.toFile());
  }
}
