package dev.glomers.cli;

import dev.glomers.cli.sweep.UserError;
import dev.glomers.part.Spelling;
import dev.glomers.runtime.StorageException;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidationException;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Prints on stderr why a command failed: a user's mistake in one line, a bug in full. */
final class ErrorReport {
  private ErrorReport() {}

  static void report(Throwable failure) {
    String mistake = mistake(failure);
    if (mistake != null) {
      System.err.println("glomers: " + mistake.replaceAll("\\s+", " "));
    } else {
      failure.printStackTrace();
    }
  }

  /** One sentence about a command line that cannot be read, with what was probably meant. */
  static String misuse(CommandLine.ParameterException failure) {
    CommandSpec command = failure.getCommandLine().getCommandSpec();
    String help = "; see " + command.qualifiedName() + " --help";
    if (!(failure instanceof CommandLine.UnmatchedArgumentException unmatched)
        || unmatched.getUnmatched().isEmpty()) {
      return failure.getMessage() + help;
    }
    String word = unmatched.getUnmatched().get(0).split("=", 2)[0];
    boolean option = word.startsWith("-");
    Set<String> names =
        new TreeSet<>(option ? command.optionsMap().keySet() : command.subcommands().keySet());
    // Any two short options are one slip apart.
    names.removeIf(name -> name.length() == 2);
    if (names.isEmpty()) {
      return word + " is a word too many" + help;
    }
    return (option ? "no option " : "no command ")
        + word
        + Spelling.nearest(word, names)
            .or(() -> names.stream().filter(name -> name.startsWith(word)).findFirst())
            .map(name -> "; did you mean " + name + "?")
            .orElse(help);
  }

  static @Nullable String mistake(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConfigValidationException invalid) {
        return IntStream.range(0, invalid.getProblemCount())
            .mapToObj(i -> invalid.getProblem(i).getMessage())
            .collect(Collectors.joining("; "))
            .replaceAll("[\\w.]+Exception: |SRCFG\\d+: ", "");
      }
      if (cause instanceof OutOfMemoryError) {
        return "out of memory: make the test smaller, or allow more, as by JAVA_TOOL_OPTIONS=-Xmx8g";
      }
      if (cause instanceof IOException) {
        return cause.toString();
      }
      String message = cause.getMessage();
      // Our own checks start with the name of the property, variable or option
      boolean ours = message != null && message.matches("(?is)(glomers[._]|--).*");
      if (ours
          || cause instanceof UserError
          || cause instanceof StorageException
          || cause instanceof ConfigurationException) {
        return message;
      }
    }
    return null;
  }
}
