package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.manual.GeneratedSection;
import dev.glomers.support.error.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.HtmlInline;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the manual's page on the commands agrees with the code. */
class CommandReferenceTest {
  static final String PAGE = "reference/commands.md";

  @Test
  void commandsAndOptionsAreUpToDate() throws IOException {
    CommandMarkdown markdown = new CommandMarkdown();
    generated("commands").assertIsUpToDate(markdown.commandSections());
    generated("test options").assertIsUpToDate(markdown.groupList(OptionGroup.TEST));
    generated("fault options").assertIsUpToDate(markdown.groupList(OptionGroup.FAULTS));
    generated("other shared options").assertIsUpToDate(markdown.otherSharedList());
  }

  @Test
  void noPlaceholderIsMistakenForAnHtmlTag() throws IOException {
    Parser.builder()
        .build()
        .parse(page())
        .accept(
            new AbstractVisitor() {
              @Override
              public void visit(HtmlInline html) {
                throw new AssertionError(html.getLiteral() + " must be in code font in " + PAGE);
              }
            });
  }

  @Test
  void everyHiddenOptionIsListed() throws IOException {
    List<String> hidden =
        CommandModel.commands().stream()
            .flatMap(command -> command.options().stream())
            .filter(OptionSpec::hidden)
            .flatMap(option -> Stream.of(option.names()))
            .distinct()
            .toList();
    assertThat(findAll("`(-[a-z-]+)`", firstColumn("Options for compatibility")))
        .containsExactlyInAnyOrderElementsOf(hidden);
  }

  @Test
  void everyExitStatusIsListed() throws IOException {
    assertThat(findAll("(\\d+)", firstColumn("Exit statuses")))
        .map(Integer::valueOf)
        .containsExactlyElementsOf(Stream.of(ExitStatus.values()).map(ExitStatus::code).toList());
  }

  /** The pattern captures the name of an environment variable wherever the file reads one. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "main/launcher/glomers                       ; \\$\\{?(\\w*JAVA\\w+)",
        "main/launcher/cache.sh                      ; \\$\\{?([A-Z_]+)",
        "workbench/java/dev/glomers/sweep/Shard.java  ; \"([A-Z_]+)\"",
        "workbench/java/dev/glomers/session/maelstrom/Maelstrom.java ; \"([A-Z_]+)\"",
        "main/java/dev/glomers/part/PartSources.java ; _VARIABLE = \"(\\w+)\""
      })
  void environmentVariablesThatAFileReadsAreListed(String file, String pattern) throws IOException {
    List<String> variables = findAll(pattern, Files.readString(Path.of("src", file)));
    assertThat(variables).isNotEmpty();
    assertThat(findAll("`([A-Z_]+)\\b", section("Environment variables"))).containsAll(variables);
  }

  private static GeneratedSection generated(String name) {
    return new GeneratedSection(PAGE, name);
  }

  private static String page() throws IOException {
    return GeneratedSection.readPage(PAGE);
  }

  /** Returns the text between a second-level heading and the next one. */
  private static String section(String heading) throws IOException {
    List<String> sections = findAll("(?ms)^## " + heading + "$(.*?)^## ", page());
    assertThat(sections).as("the section '%s'", heading).hasSize(1);
    return sections.get(0);
  }

  /** Returns the cells of the first column of a section's table, separated by spaces. */
  private static String firstColumn(String heading) throws IOException {
    return String.join(" ", findAll("(?m)^\\|([^|]*)", section(heading)));
  }

  /** Returns the first capturing group of each match. */
  private static List<String> findAll(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
