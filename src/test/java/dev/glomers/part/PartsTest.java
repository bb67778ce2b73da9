package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.installation.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartsTest {
  private final Parts parts = Parts.find();

  @Test
  void partIsFoundByItsFullNameOrItsNumber() {
    assertThat(parts.resolveName("3d-broadcast")).hasValue("3d-broadcast");
    assertThat(parts.resolveName("3d")).hasValue("3d-broadcast");
    assertThat(parts.resolveName("pn-counter")).hasValue("pn-counter");
  }

  @Test
  void incompleteNamesAndRelativePathsMatchNoPart() {
    for (String name : new String[] {"", "3", "d", "3d-", "3d-broad", "../3d-broadcast", "pn"}) {
      assertThat(parts.resolveName(name)).as(name).isEmpty();
    }
  }

  @Test
  void userPartsAreAddedToBuiltInPartsAndReplaceThoseOfTheSameName(@TempDir Path userDirectory)
      throws IOException {
    Files.writeString(userDirectory.resolve("application.properties"), "glomers.challenge=shared");
    Files.writeString(userDirectory.resolve("application-7-mine.properties"), "");
    Files.writeString(
        userDirectory.resolve("application-1-echo.properties"), "glomers.challenge=mine");
    Parts combined =
        new Parts(Installation.find(), userDirectory, Path.of(""), getClass().getClassLoader());
    assertThat(combined.names())
        .containsAll(parts.names())
        .contains("7-mine")
        .doesNotHaveDuplicates();
    assertThat(combined.get("7-mine").challenge()).isEqualTo("shared");
    assertThat(combined.get("1-echo").challenge()).isEqualTo("mine");
    assertThat(combined.get("3a-broadcast").challenge()).isEqualTo("broadcast");
  }

  @Test
  void userDirectoryWithoutAnyPartFileIsRejected(@TempDir Path userDirectory) throws IOException {
    Files.writeString(userDirectory.resolve("mine.properties"), "");
    assertThatThrownBy(() -> PartSources.setUserDirectory(userDirectory.toString()))
        .hasMessageContainingAll(
            "--parts", userDirectory.toString(), "application-<part>.properties");
  }

  @Test
  void everyBuiltInPartNamesTheChallengeThatItRuns() {
    assertThat(parts.matching("all"))
        .isNotEmpty()
        .extracting(Part::challenge)
        .doesNotContain("", "none");
  }
}
