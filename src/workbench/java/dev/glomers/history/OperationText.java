package dev.glomers.history;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.support.text.Phrases;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Describes an operation for the author of a failing node, who knows Maelstrom's messages but not
 * this project's classes.
 *
 * <pre>{@code
 * n0 acknowledged broadcast message=9 at 5.759 s
 * n1 replied to read with value=7 at 6.001 s
 * n1 refused cas key=3 from=1 to=2 with error 22 (expected 1)
 * n2 timed out on add delta=3 after 5000 ms
 * }</pre>
 */
public final class OperationText {
  private static final int MAX_RESULT_LENGTH = 200;

  /** The most characters of a value or an error's text that a sentence quotes. */
  private static final int MAX_QUOTE_LENGTH = 60;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private OperationText() {}

  /** Returns a clause of one line that says how the node handled the operation. */
  static String clause(Operation operation) {
    String node = operation.node();
    if (operation.isCrash()) {
      return "a client of %s crashed on purpose".formatted(node);
    }
    String failedType = operation.failedRequestType();
    String request = failedType.equals(operation.name()) ? quote(request(operation)) : failedType;
    if (!operation.hasEnded() || operation.failure() instanceof CancellationException) {
      return "%s has not replied to %s".formatted(node, request);
    }
    if (operation.isOk()) {
      String result = result(operation.result());
      return result.isEmpty()
          ? "%s acknowledged %s at %s".formatted(node, request, endTime(operation))
          : "%s replied to %s with %s at %s".formatted(node, request, result, endTime(operation));
    }
    String reason = quote(String.valueOf(operation.error()));
    if (!(operation.failure() instanceof RpcException error)) {
      return "%s sent an invalid reply to %s (%s)".formatted(node, request, reason);
    }
    if (operation.timedOut()) {
      long millis = (operation.completedAtNanos() - operation.invokedAtNanos()) / NANOS_PER_MILLI;
      return "%s timed out on %s after %d ms".formatted(node, request, millis);
    }
    String verb = error.definite() ? "refused" : "replied to";
    return "%s %s %s with error %d (%s)".formatted(node, verb, request, error.code(), reason);
  }

  /** Returns the time at which an operation completed, such as {@code 5.759 s}. */
  public static String endTime(Operation operation) {
    return Phrases.time(operation.completedAtNanos());
  }

  /** Returns a value that a node has sent, on one line and short enough for a sentence. */
  public static String quote(@Nullable Object value) {
    return joinLines(abbreviate(String.valueOf(value), MAX_QUOTE_LENGTH));
  }

  /** Returns the name of the operation's outcome, followed by the raw result or error message. */
  static String outcome(Operation operation) {
    if (!operation.isOk()) {
      return operation.outcome().name().toLowerCase(Locale.ROOT) + ", " + operation.error();
    }
    Object result = operation.result();
    return result == null ? "ok" : "ok, " + abbreviate(result.toString(), MAX_RESULT_LENGTH);
  }

  /** Returns the request's type and arguments, such as {@code add delta=3}. */
  private static String request(Operation operation) {
    Record request = operation.request();
    String arguments =
        request instanceof JepsenForm form && form.invocationValue() instanceof String text
            ? Json.of(text).toString()
            : recordFields(request).orElseGet(request::toString);
    // A request with a toString() of its own may already begin with its type.
    return arguments.startsWith(operation.name() + " ")
        ? arguments
        : (operation.name() + " " + arguments).strip();
  }

  /** Returns the data in a result, or an empty string if the result is a bare acknowledgment. */
  private static String result(@Nullable Object result) {
    if (result == null) {
      return "";
    }
    return quote(recordFields(result).orElseGet(result::toString));
  }

  /**
   * Returns the fields of an object that prints in Java's record syntax, without the class name, or
   * empty if the object prints in another way. {@code AddOk[]} becomes an empty string, and {@code
   * Send[key=1, msg=2]} becomes {@code key=1 msg=2}.
   */
  private static Optional<String> recordFields(Object value) {
    String text = value.toString();
    String prefix = value.getClass().getSimpleName() + "[";
    if (!text.startsWith(prefix) || !text.endsWith("]")) {
      return Optional.empty();
    }
    String fields = text.substring(prefix.length(), text.length() - 1);
    return Optional.of(fields.replaceAll(", (?=\\w+=)", " "));
  }

  private static String joinLines(String text) {
    return String.join(" ", Arrays.stream(text.split("\n", -1)).map(String::strip).toList());
  }

  private static String abbreviate(String text, int maxLength) {
    return text.length() <= maxLength ? text : text.substring(0, maxLength) + "...";
  }
}
