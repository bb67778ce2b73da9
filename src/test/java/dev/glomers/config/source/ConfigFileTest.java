package dev.glomers.config.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
        "export DIR=\"$HOME/`id`\""
      })
  void lineOfAnotherToolHasNoEffectOnOurs(String line) throws IOException {
    ConfigSource source = readEnv(line + "\r\nGLOMERS_DATA_DIR=${HOME:/}data\r\n");
    assertThat(source.getValue("glomers.data-dir")).isEqualTo("${HOME:/}data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"$HOME/data\"", "${DIR:-data}", "~/data", "$(pwd)", "C:\\data"})
  void valueOfOursThatNeedsAShellIsRefusedWithItsLine(String value) {
    assertThatThrownBy(() -> readEnv("A=1\nGLOMERS_DATA_DIR=" + value))
        .hasMessageContainingAll(".env: line 2", "GLOMERS_DATA_DIR");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'/a$b'", "/a$$b", "/a,\\\n  b"})
  void valueOfOursThatNeedsNoShellIsAccepted(String value) throws IOException {
    assertThat(readEnv("GLOMERS_DATA_DIR=" + value).getValue("glomers.data-dir"))
        .startsWith("/a")
        .endsWith("b");
  }

  @Test
  void continuationOfAnotherToolsLineIsNotOurs() throws IOException {
    ConfigSource source = readEnv("RUN=docker run -e \\\n  GLOMERS_DATA_DIR=~/data \\\n  image");
    assertThat(source.getValue("glomers.data-dir")).isNull();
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
