package dev.glomers.simulation.injection;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * Reports that the simulator cannot create a challenge. The message begins with the name of a
 * property, which makes the command line print it as one line and exit with status 2.
 */
final class InjectionException extends NoSuchElementException {
  private static final long serialVersionUID = 1;

  /** The packages whose stack frames do not show where a challenge went wrong. */
  private static final List<String> LIBRARY_PACKAGES =
      List.of(
          "java.",
          "jdk.",
          "com.fasterxml.",
          "io.quarkus.",
          "io.smallrye.",
          "dev.glomers.protocol.",
          "dev.glomers.runtime.",
          "dev.glomers.simulation.world.");

  InjectionException(String problem) {
    super("glomers.challenge: " + problem);
  }

  private InjectionException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Reports a feature of CDI that works only in a real node. */
  static InjectionException unsupported(Object user, String feature, String advice) {
    return new InjectionException(
        "%s uses %s, which the simulator does not support; %s".formatted(user, feature, advice));
  }

  /** Reports that a bean threw an exception while its node started. */
  static InjectionException startFailed(Throwable failure) {
    Throwable cause =
        failure instanceof ExceptionInInitializerError && failure.getCause() != null
            ? failure.getCause()
            : failure;
    String line =
        Stream.of(cause.getStackTrace())
            .filter(frame -> LIBRARY_PACKAGES.stream().noneMatch(frame.getClassName()::startsWith))
            .findFirst()
            .map(frame -> " at " + describe(frame))
            .orElse("");
    return causedBy(cause, "a node cannot start: " + cause + line);
  }

  /** Reports a failure. If the cause already names an invalid property, its message is kept. */
  static InjectionException causedBy(Throwable cause, String problem) {
    String message = String.valueOf(cause.getMessage());
    return new InjectionException(
        message.startsWith("glomers.") ? message : "glomers.challenge: " + problem, cause);
  }

  private static String describe(StackTraceElement frame) {
    return "%s.%s(%s:%d)"
        .formatted(
            frame.getClassName(),
            frame.getMethodName(),
            frame.getFileName(),
            frame.getLineNumber());
  }
}
