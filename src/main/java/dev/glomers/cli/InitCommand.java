package dev.glomers.cli;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.session.project.Starter;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code glomers init}, which writes a starter project. */
@Command(
    name = "init",
    customSynopsis = "glomers init <go|rust|java|python> [<directory>]",
    description = {
      "Start a project in which you solve the challenges.",
      "The project has the protocol's plumbing, and an unsolved program for each challenge. No"
          + " file is ever overwritten."
    },
    footer = {"glomers init go", "glomers init rust my-nodes"})
final class InitCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<language>",
      completionCandidates = Languages.class,
      description = "The language of the project: go, rust, java or python.")
  String language = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "<directory>",
      description = "The project's directory, which is created. Default: the working directory.")
  Path directory = Path.of("");

  @Override
  public Integer call() throws IOException {
    Starter starter =
        Stream.of(Starter.values())
            .filter(each -> each.language().equalsIgnoreCase(language))
            .findFirst()
            .orElseThrow(
                () ->
                    new UserError(
                        (language.isEmpty() ? "missing language" : "no starter for " + language)
                            + ": choose one of "
                            + String.join(", ", new Languages())));
    List<String> files = starter.writeTo(directory);
    Console out = Console.stdout();
    Layout.current().paragraph("Wrote ", String.join(", ", files) + ".").forEach(out::println);
    out.printParagraph("To see your first task, and to test your node after each save, run:");
    out.println("");
    if (!directory.normalize().toString().isEmpty()) {
      out.println("  cd " + ShellWords.quote(directory.toString()));
    }
    out.println("  glomers check --watch");
    return ExitStatus.OK.code();
  }

  /** The values that shell completion offers. */
  static final class Languages implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Starter.values()).map(Starter::language).iterator();
    }
  }
}
