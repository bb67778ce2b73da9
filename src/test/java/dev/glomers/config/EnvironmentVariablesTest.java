package dev.glomers.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Released;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentVariablesTest {
  static List<Path> releasedProperties() {
    return Released.samples("*/properties.txt");
  }

  @ParameterizedTest
  @MethodSource("releasedProperties")
  void everyPropertyOfAnEarlierReleaseIsAcceptedWithoutAWarning(Path file) throws IOException {
    List<String> released = Files.readAllLines(file);
    assertThat(Stream.concat(PropertyNames.all().stream(), LegacyProperties.names().stream()))
        .containsAll(released);
    assertThat(checkAndCaptureWarnings(released)).isEmpty();
  }

  @Test
  void glomersVariableThatResemblesNoPropertyCausesOnlyAWarning() {
    assertThat(checkAndCaptureWarnings(List.of("PATH", "GLOMERS_HOME")))
        .isEqualTo("glomers: GLOMERS_HOME matches no property and is ignored\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GLOMERS_DURABILTY", "GLOMERS_DURABILIYT", "glomers_durabillity"})
  void misspelledVariableIsRejectedWithASuggestion(String name) {
    assertThatThrownBy(() -> checkAndCaptureWarnings(List.of(name)))
        .hasMessage(name + ": no such property; did you mean GLOMERS_DURABILITY?");
  }

  private static String checkAndCaptureWarnings(List<String> variables) {
    ByteArrayOutputStream warnings = new ByteArrayOutputStream();
    EnvironmentVariables.check(variables, new PrintStream(warnings, true, UTF_8));
    return warnings.toString(UTF_8);
  }
}
