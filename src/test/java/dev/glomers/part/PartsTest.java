package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartsTest {
  private final Parts parts = Parts.find();

  @Test
  void aPartIsNamedInFullOrByItsNumber() {
    assertThat(parts.named("3d-broadcast")).hasValue("3d-broadcast");
    assertThat(parts.named("3d")).hasValue("3d-broadcast");
    assertThat(parts.named("pn-counter")).hasValue("pn-counter");
  }

  @Test
  void nothingElseNamesAPart() {
    for (String name : new String[] {"", "3", "d", "3d-", "3d-broad", "../3d-broadcast", "pn"}) {
      assertThat(parts.named(name)).as(name).isEmpty();
    }
  }

  @Test
  void partsOfOnesOwnJoinOursOrReplaceThem(@TempDir Path own) throws IOException {
    Files.writeString(own.resolve("application.properties"), "glomers.challenge=shared");
    Files.writeString(own.resolve("application-7-mine.properties"), "");
    Files.writeString(own.resolve("application-1-echo.properties"), "glomers.challenge=mine");
    Parts all = new Parts(Installation.find(), own);
    assertThat(all.names()).containsAll(parts.names()).contains("7-mine").doesNotHaveDuplicates();
    assertThat(all.get("7-mine").challenge()).isEqualTo("shared");
    assertThat(all.get("1-echo").challenge()).isEqualTo("mine");
    assertThat(all.get("3a-broadcast").challenge()).isEqualTo("broadcast");
  }

  @Test
  void aFolderWithoutPartsIsRefused(@TempDir Path own) throws IOException {
    Files.writeString(own.resolve("mine.properties"), "");
    assertThatThrownBy(() -> Parts.choose(own.toString()))
        .hasMessageContainingAll("--parts", own.toString(), "application-<part>.properties");
  }

  @Test
  void everyPartHasAChallenge() {
    assertThat(parts.matching("all"))
        .isNotEmpty()
        .extracting(Part::challenge)
        .doesNotContain("", "none");
  }
}
