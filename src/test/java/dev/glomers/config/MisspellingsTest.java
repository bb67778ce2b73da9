package dev.glomers.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Released;
import dev.glomers.part.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisspellingsTest {
  static List<Path> releasedProperties() {
    return Released.samples("*/properties.txt");
  }

  @ParameterizedTest
  @MethodSource("releasedProperties")
  void everyPropertyOfAnEarlierReleaseIsAcceptedWithoutAWarning(Path file) throws IOException {
    List<String> released = Files.readAllLines(file);
    assertThat(Stream.concat(Part.declaredProperties().stream(), LegacyProperties.names().stream()))
        .containsAll(released);
    assertThat(warnings(released)).isEmpty();
  }

  @Test
  void glomersVariableThatResemblesNoPropertyCausesOnlyAWarning() {
    assertThat(warnings(List.of("PATH", "GLOMERS_HOME")))
        .containsExactly("GLOMERS_HOME matches no property and is ignored");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GLOMERS_DURABILTY", "GLOMERS_DURABILIYT", "glomers_durabillity"})
  void misspelledVariableIsRejectedWithASuggestion(String name) {
    assertThatThrownBy(() -> warnings(List.of(name)))
        .hasMessage(name + ": no such property; did you mean GLOMERS_DURABILITY?");
  }

  private static List<String> warnings(List<String> variables) {
    return new Misspellings(Part::declaredProperties).checkVariables(variables);
  }
}
