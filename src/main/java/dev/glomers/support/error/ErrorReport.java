package dev.glomers.support.error;

import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Secrets;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidationException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a process failed. An error that the user can correct takes one message; any other
 * exception is a bug and gets its full stack trace.
 */
public final class ErrorReport {
  /**
   * One mistake of the user.
   *
   * @param property the property that is at fault, or null if the mistake concerns none
   * @param isUnknown whether the property's name is at fault, rather than its value
   */
  public record Problem(String message, @Nullable String property, boolean isUnknown) {}

  /** Matches the start of a message of SmallRye Config, up to the name of the property. */
  private static final Pattern PROPERTY =
      Pattern.compile(
          "SRCFG\\d+: (?:The config property |Could not .* property |Recursive .* for )?(\\S+)");

  /** Matches SmallRye Config's message about an unknown property, with its name. */
  private static final String UNKNOWN_PROPERTY = "(\\S+) in .* does not map to any root";

  /**
   * Matches SmallRye Config's message about a malformed value. The groups are the property's name,
   * the value and the converter's reason.
   */
  private static final Pattern MALFORMED_VALUE =
      Pattern.compile("The config property (\\S+) .*?\"(.*)\" threw .*? being converted (.*)");

  /**
   * Matches SmallRye Config's two messages about a converter that returned null, with the name. The
   * quoted value must have only blanks and commas, because a user's converter may return null for
   * any value.
   */
  private static final String EMPTY_VALUE =
      "The config property (\\S+) [^\"]*\"[\\s,]*\"[^\"]* Converter.*";

  /** Begins SmallRye Config's message about a value that refers to itself. */
  private static final String CYCLE_CODE = "SRCFG00025: ";

  private ErrorReport() {}

  /** Prints the failure on stderr. */
  public static void print(Throwable failure) {
    if (failure instanceof BuildFailure build) {
      build.output().forEach(System.err::println);
    }
    userMessage(failure)
        .ifPresentOrElse(
            message -> Notice.print(message.replaceAll("\\s+", " ")), failure::printStackTrace);
  }

  /**
   * Returns a message for the user if the failure, or one of its causes, is an error that the user
   * can correct. Returns empty if the failure is a bug.
   */
  public static Optional<String> userMessage(Throwable failure) {
    return problemsOf(failure).stream().map(Problem::message).reduce((a, b) -> a + "; " + b);
  }

  /** Returns the mistakes of which the {@link #userMessage} consists. */
  public static List<Problem> problemsOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UserFacing || cause instanceof ConfigurationException) {
        // An exception of another type names a property through its cause.
        Throwable refusal = cause.getCause() == null ? cause : cause.getCause();
        String property =
            refusal instanceof InvalidSettingException invalid ? invalid.property() : null;
        return List.of(new Problem(String.valueOf(cause.getMessage()), property, false));
      }
      if (cause instanceof ConfigValidationException invalid) {
        IntStream indexes = IntStream.range(0, invalid.getProblemCount());
        return rewordAll(indexes.mapToObj(i -> invalid.getProblem(i).getMessage()));
      }
      // If Quarkus finds a malformed @ConfigProperty at startup, its ConfigurationException lacks
      // the value. The wrapper of that exception has the details as suppressed exceptions.
      Stream<String> suppressed = Stream.of(cause.getSuppressed()).map(Throwable::toString);
      List<Problem> details =
          rewordAll(suppressed.filter(text -> text.contains("The config property")));
      if (cause.getCause() instanceof ConfigurationException && !details.isEmpty()) {
        return details;
      }
      if (String.valueOf(cause.getMessage()).startsWith(CYCLE_CODE)) {
        return List.of(rewordConfigProblem(cause.toString()));
      }
      if (cause instanceof OutOfMemoryError) {
        return only("out of memory: make the test smaller, or " + HeapAdvice.remedy());
      }
      if (cause instanceof AccessDeniedException denied) {
        return only("you have no permission to access " + denied.getFile());
      }
      if (cause instanceof IOException) {
        return only(cause.toString());
      }
    }
    return List.of();
  }

  private static List<Problem> only(String message) {
    return List.of(new Problem(message, null, false));
  }

  private static List<Problem> rewordAll(Stream<String> problems) {
    return problems.map(ErrorReport::rewordConfigProblem).distinct().toList();
  }

  /**
   * Rewords one message of SmallRye Config for a user. A message of an unknown form only loses its
   * exception class names, error codes and line breaks. Secrets become references.
   */
  public static Problem rewordConfigProblem(String problem) {
    Matcher name = PROPERTY.matcher(problem);
    return new Problem(
        reword(problem),
        name.find() ? name.group(1) : null,
        problem.matches(".*" + UNKNOWN_PROPERTY));
  }

  private static String reword(String problem) {
    String text =
        Secrets.concealWhole(problem)
            .replaceAll("[\\w.]+Exception: |SRCFG\\d+: ", "")
            .replaceAll("\\R", " ");
    Matcher malformed = MALFORMED_VALUE.matcher(text);
    if (malformed.matches()) {
      String name = malformed.group(1);
      String value = malformed.group(2);
      String shown = Secrets.isOwnSetting(name) ? value : Secrets.concealWhole(value);
      // A converter's reason may repeat the value, or a piece of it.
      String advice = adviceFor(malformed.group(3));
      boolean mayLeak =
          shown.contains("${") && !Secrets.isOwnSetting(name) && advice.equals(malformed.group(3));
      return "%s: cannot read \"%s\"%s".formatted(name, shown, mayLeak ? "" : ": " + advice);
    }
    return text.replaceFirst(EMPTY_VALUE, "$1: the value is missing")
        .replaceFirst(
            "Recursive expression .* for (\\S+)", "$1: the value must not refer to itself")
        .replaceFirst("Could not expand value (\\S+) in property (\\S+)", "$2: $1 is not set")
        .replaceFirst(UNKNOWN_PROPERTY, "unknown property: $1");
  }

  /** Turns a converter's reason into a way to write the value. An unknown reason stays as it is. */
  private static String adviceFor(String reason) {
    if (reason.contains(", allowed values: ")) {
      return reason.replaceFirst(".*, allowed values:", "choose one of").replace(",", ", ");
    }
    return reason
        .replaceFirst("^Invalid duration.*", "write seconds (3.6s) or whole milliseconds (335ms)")
        .replaceFirst("^Expected (an integer|a long) value.*", "write an integer such as 500")
        .replaceFirst("^Expected a (double|float) value.*", "write a number such as 2.5");
  }
}
