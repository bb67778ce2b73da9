package dev.glomers.config.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.part.PartProperties;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MisspellingsTest {
  @Test
  void variableMaySetAnElementOfAList() {
    assertThat(warnings(List.of("GLOMERS_PART_NEMESIS_0_", "GLOMERS_PART_WITHSTANDS_10_")))
        .isEmpty();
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

  @ParameterizedTest
  @ValueSource(strings = {"glomers.durabilty", "glomers.kafka.log", "_5C_KAFKA_GLOMERS_KAFKA_LOG"})
  void variableIsAlsoCheckedIfItsNameHasDotsOrAProfile(String name) {
    assertThatThrownBy(() -> warnings(List.of(name))).hasMessageStartingWith(name + ": no such");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Glomers.part.node-count=3",
        "%dev.GLOMERS.PART.NODE-COUNT: 3",
        "GLOMERS_PART_NODE_COUNT=3",
        "glommers.part.node-count = 3",
        "-Dglomers.part.node-count=3",
        "\"glomers.part.node-count\": 3",
        "export glomers.part.node-count=3",
        "\u200bglomers.part.node-count=3"
      })
  void lineOfAPropertiesFileThatOnlyResemblesASettingIsNamed(String line) {
    assertThat(warnings("my.properties", "# A comment\r\n" + line))
        .singleElement()
        .asString()
        .contains("my.properties, line 2", "did you mean glomers.part.node-count?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"set GLOMERS_", "$env:GLOMERS_", "declare -x GLOMERS_", "GLOMER_"})
  void lineOfAnEnvFileThatOnlyResemblesASettingIsNamed(String start) {
    assertThat(warnings(".env", start + "DURABILITY=disk"))
        .singleElement()
        .asString()
        .contains(".env, line 1", "did you mean GLOMERS_DURABILITY?");
  }

  @Test
  void correctLinesCommentsAndTheKeysOfOtherProgramsCauseNoWarning() {
    String text =
        """
        glomers.durability=disk
        %dev.glomers.durability disk
        # Glomers.durability=disk
        flowers.count=3
        dev.glomers.challenge.Mine.size=3
        my.options=-ea \\
          -Dglomers.durability=disk
        """;

    assertThat(warnings("my.properties", text)).isEmpty();
    assertThat(warnings(".env", text + "glomers_durability=disk")).isEmpty();
  }

  private static List<String> warnings(String fileName, String text) {
    return new Misspellings(PartProperties::names).checkLines(new ConfigFile(fileName, text));
  }

  private static List<String> warnings(List<String> variables) {
    return new Misspellings(PartProperties::names).checkVariables(variables);
  }
}
