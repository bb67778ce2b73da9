package dev.glomers.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the code in the README is the code that this package compiles and tests. */
class ReadmeTest {
  @Test
  void readmeExampleMatchesTheCompiledRumorClass() throws IOException {
    String example = Files.readString(Path.of("src/test/java/dev/glomers/example/Rumor.java"));
    assertThat(Files.readString(Path.of("README.md")))
        .containsIgnoringWhitespaces(example.substring(example.indexOf("public record")) + "```");
  }

  @Test
  void readmeTestSnippetAppearsInRumorTest() throws IOException {
    String readme = Files.readString(Path.of("README.md"));
    int start = readme.indexOf("var cluster");
    assertThat(Files.readString(Path.of("src/test/java/dev/glomers/example/RumorTest.java")))
        .contains(readme.substring(start, readme.indexOf("```", start)).strip().indent(4).strip());
  }
}
