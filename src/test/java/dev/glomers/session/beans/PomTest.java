package dev.glomers.session.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PomTest {
  private static final String PROJECT =
      "<project><parent><artifactId>glomers-parent</artifactId><version>7</version></parent></project>";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"UTF-8, UTF-8", "UTF-16, UTF-16", "UTF-8, ISO-8859-1"})
  void pomIsReadInTheEncodingInWhichAnEditorSavedIt(String declared, Charset actual)
      throws IOException {
    String text =
        "<?xml version=\"1.0\" encoding=\"%s\"?>\r\n<!-- %s -->%s"
            .formatted(declared, "café ".repeat(5000), PROJECT);
    Path file = Files.writeString(directory.resolve(Pom.NAME), text, actual);

    assertThat(Pom.isOfBeanProject(file)).isTrue();
    assertThat(Pom.read(file).libraryVersion()).isEqualTo("7");
  }

  @Test
  void pomOfAnotherProjectMayHaveAnyEncoding() throws IOException {
    String text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?><project></project>";
    Path file = Files.writeString(directory.resolve(Pom.NAME), text, StandardCharsets.UTF_16);

    assertThat(Pom.isOfBeanProject(file)).isFalse();
  }

  @Test
  void pomInUtf16ThatDeclaresUtf8IsRejected() throws IOException {
    String text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>" + PROJECT;
    Path file = Files.writeString(directory.resolve(Pom.NAME), text, StandardCharsets.UTF_16);

    assertThatThrownBy(() -> Pom.isOfBeanProject(file)).isInstanceOf(UserError.class);
    assertThatThrownBy(() -> Pom.read(file))
        .isInstanceOf(UserError.class)
        .hasMessageContainingAll(Pom.NAME, "save the file as UTF-8");
  }
}
