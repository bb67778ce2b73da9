package dev.glomers.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a line that is meant to set a property either works or causes a warning. */
class ConfigFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export GLOMERS_DATA_DIR=/my data",
        "  export\tGLOMERS_DATA_DIR='/my data'  ",
        "export GLOMERS_DATA_DIR=\"/my data\" # the \"fast\" disk",
        "GLOMERS_DATA_DIR = \"/my data\"",
        "GLOMERS_DATA_DIR=/my data # the fast disk"
      })
  void envFileMayHaveTheSyntaxOfAShell(String line) throws IOException {
    ConfigSource source = readEnv("GLOMERS_SOLUTION=\r\n" + line + "\r\nNEXT=1\r\n");

    assertThat(source.getValue("glomers.data-dir")).isEqualTo("/my data");
    assertThat(source.getValue("next")).isEqualTo("1");
  }

  @Test
  void usersOwnVariableKeepsItsQuotesAsInQuarkus() throws IOException {
    assertThat(readEnv("MY_JSON=\"a\" # b").getValue("my.json")).isEqualTo("\"a\" # b");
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
    return new Misspellings(Part::declaredProperties).checkLines(new ConfigFile(fileName, text));
  }

  private ConfigSource readEnv(String text) throws IOException {
    return ConfigFile.read(Files.writeString(directory.resolve(".env"), text)).toSource(1);
  }
}
