package dev.glomers.part;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
  @ParameterizedTest
  @ValueSource(strings = {"bb1b943", "18dad6b"})
  void everyReleasedPropertyIsKnown(String release) throws IOException {
    List<String> released =
        Files.readAllLines(Path.of("src/test/resources/released", release, "properties.txt"));
    assertThat(Stream.concat(Part.properties().stream(), FormerProperties.names().stream()))
        .containsAll(released);
    assertThat(warnings(released)).isEmpty();
  }

  @Test
  void aVariableOfOnesOwnGetsAWarning() {
    assertThat(warnings(List.of("PATH", "GLOMERS_HOME")))
        .isEqualTo("glomers: GLOMERS_HOME is no property, and is ignored\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GLOMERS_DURABILTY", "GLOMERS_DURABILIYT", "glomers_durabillity"})
  void aSlipIsRefused(String name) {
    assertThatThrownBy(() -> warnings(List.of(name)))
        .hasMessage(name + ": no such property; did you mean GLOMERS_DURABILITY?");
  }

  private static String warnings(List<String> variables) {
    ByteArrayOutputStream warnings = new ByteArrayOutputStream();
    Variables.check(variables, new PrintStream(warnings, true, UTF_8));
    return warnings.toString(UTF_8);
  }
}
