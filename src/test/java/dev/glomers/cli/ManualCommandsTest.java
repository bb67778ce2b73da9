package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.glomers.manual.CodeBlock;
import dev.glomers.manual.ManualPage;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Parses every {@code glomers} command in the manual's shell blocks, including the commands that
 * are too slow or too interactive for {@link ManualIT} to run, and every example in the help texts.
 */
class ManualCommandsTest {
  private static final CommandLine COMMANDS = CommandModel.root();

  /** Matches a shell word, which either is in single quotes or has no spaces. */
  private static final Pattern SHELL_WORD = Pattern.compile("'[^']*'|\\S+");

  /**
   * Matches a call of {@code glomers}. Group 1 holds the arguments, up to a redirection, a {@code
   * &&} or the end of a subshell. In {@code docker build -t glomers}, the name is only an image's
   * tag.
   */
  private static final Pattern CALL =
      Pattern.compile("(?<!-t )\\bglomers ((?:'[^']*'|[^>)&\\n])*)");

  static Stream<String> argumentsInTheManual() throws IOException {
    Stream<String> helpExamples =
        CommandModel.commands().stream()
            .filter(command -> command.parent() != null)
            .flatMap(command -> Stream.of(command.usageMessage().footer()));
    Stream<String> shellBlocks =
        ManualPage.all().stream()
            .flatMap(page -> page.codeBlocks().stream())
            .filter(CodeBlock::isShell)
            .map(block -> block.text().replace("\\\n", ""));
    return Stream.concat(shellBlocks, helpExamples)
        .flatMap(script -> CALL.matcher(script).results())
        .map(call -> call.group(1).strip())
        // The manual defines this command itself, so only OwnProjectIT can run it.
        .filter(arguments -> !arguments.startsWith("hello "))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("argumentsInTheManual")
  void commandParses(String arguments) {
    String[] words =
        SHELL_WORD
            .matcher(arguments)
            .results()
            .map(word -> word.group().replace("'", ""))
            .toArray(String[]::new);

    assertThatCode(() -> COMMANDS.parseArgs(words)).doesNotThrowAnyException();
  }
}
