package dev.glomers.config.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.DotEnvConfigSourceProvider;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export GLOMERS_DATA_DIR=/my data",
        "  export\tGLOMERS_DATA_DIR='/my data'  ",
        "export GLOMERS_DATA_DIR=\"/my data\" # the \"fast\" disk",
        "GLOMERS_DATA_DIR = \"/my data\"",
        "GLOMERS_DATA_DIR=/my data # the fast disk",
        "GLOMERS_DATA_DIR=/my data # the fast \u0085 disk"
      })
  void envFileMayHaveTheSyntaxOfAShell(String line) throws IOException {
    ConfigSource source = readEnv("GLOMERS_SOLUTION=\r\n" + line + "\r\nNEXT=1\r\n");

    assertThat(source.getValue("glomers.data-dir")).isEqualTo("/my data");
    assertThat(source.getValue("next")).isEqualTo("1");
  }

  @Test
  void commentAfterAnEmptyValueIsNotTheValue() throws IOException {
    assertThat(readEnv("GLOMERS_DATA_DIR= # none").getValue("glomers.data-dir")).isEmpty();
    assertThat(readEnv("GLOMERS_DATA_DIR=#1").getValue("glomers.data-dir")).isEqualTo("#1");
  }

  @Test
  void usersOwnVariableKeepsItsQuotesAsInQuarkus() throws IOException {
    assertThat(readEnv("MY_JSON=\"a\" # b").getValue("my.json")).isEqualTo("\"a\" # b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DIR=C:\\tools\\",
        "export DIR=C:\\tools\\",
        "DIR=C:\\\\tools\\\\",
        "DIR=C:\\users\\me",
        "DIR=\\\\\\users",
        "# export JAVA_OPTS=-Xmx1g \\",
        "RUN=docker run \\",
        "export DIR=\"$HOME/`id`\""
      })
  void lineOfAnotherToolHasNoEffectOnOurs(String line) throws IOException {
    for (String name : List.of("GLOMERS_DATA_DIR", "  GLOMERS_DATA_DIR", "glomers.data-dir")) {
      ConfigSource source = readEnv(line + "\r\n" + name + "=${HOME:/}data\r\n");
      assertThat(source.getValue("glomers.data-dir")).as(name).isEqualTo("${HOME:/}data");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"data\\new", "data\\\\users", "data\\"})
  void backslashInOurSettingIsAnOrdinaryCharacter(String value) throws IOException {
    ConfigSource source = readEnv("GLOMERS_DATA_DIR='%s'\nNEXT=1".formatted(value));

    assertThat(source.getValue("glomers.data-dir")).isEqualTo(value);
    assertThat(source.getValue("next")).isEqualTo("1");
  }

  @Test
  void ourSettingMayContinueOnTheNextLine() throws IOException {
    ConfigSource source = readEnv("GLOMERS_PART_NEMESIS=kill,\\\n  pause");
    assertThat(source.getValue("glomers.part.nemesis")).isEqualTo("kill,pause");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MY_LIST", "GLOMERS_MY_LIST", "export MY_LIST"})
  void usersOwnVariableHasEscapesAndContinuesAsInQuarkus(String name) throws IOException {
    assertThat(readEnv(name + "=a\\tb,\\\n  c=d").getProperties()).containsValue("a\tb,c=d");
  }

  @Test
  void ourReadingOverridesThatOfQuarkus() throws IOException {
    Path file = Files.writeString(directory.resolve(".env"), "GLOMERS_DATA_DIR='/data'");
    Config config =
        new SmallRyeConfigBuilder()
            .withSources(new DotEnvConfigSourceProvider(file.toUri().toString()))
            .withSources(ConfigFile.read(file).toSource(Ordinals.PROJECT_ENV_FILE))
            .build();

    assertThat(config.getValue("glomers.data-dir", String.class)).isEqualTo("/data");
  }

  @Test
  void variableThatSetsNoPropertyIsLeftOut() throws IOException {
    assertThat(readEnv("GLOMERS_PASS_ENV=FANOUT").getPropertyNames()).isEmpty();
  }

  @Test
  void lastLineOfAValueNeedsNoAscii() {
    ConfigFile file = new ConfigFile("mine", "greeting=hello \\\n世界");
    assertThat(file.toSource(1).getValue("greeting")).isEqualTo("hello 世界");
  }

  @ParameterizedTest
  @ValueSource(strings = {"application.properties", ".env"})
  void commentInLatin1MayHaveAnyBytes(String name) throws IOException {
    // The bytes C2 85 are a line separator in UTF-8, but not in a properties file.
    String text = "# \u00c2\u0085 café\nsize=1\n";
    Path file = Files.writeString(directory.resolve(name), text, StandardCharsets.ISO_8859_1);
    assertThat(ConfigFile.read(file).toSource(1).getValue("size")).isEqualTo("1");
  }

  private ConfigSource readEnv(String text) throws IOException {
    return ConfigFile.read(Files.writeString(directory.resolve(".env"), text)).toSource(1);
  }
}
