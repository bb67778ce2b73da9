package dev.glomers.injection.resolution;

import dev.glomers.part.InvalidPartException;
import dev.glomers.part.Part;
import dev.glomers.part.Refusals;
import dev.glomers.runtime.watchdog.NodeStack;
import dev.glomers.support.error.InvalidSettingException;
import dev.glomers.support.error.UserFacing;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;

/** Reports that the simulator cannot create a challenge. The message begins with a property. */
public final class InjectionException extends NoSuchElementException implements UserFacing {
  private static final long serialVersionUID = 1;

  private static final String PREFIX = "glomers.challenge: ";

  private boolean isLimitOfSimulator;

  InjectionException(String problem) {
    super(PREFIX + problem);
  }

  /** Reports that the simulator cannot create beans that may well work in a real node. */
  static InjectionException limit(String problem) {
    InjectionException limit = new InjectionException(problem);
    limit.isLimitOfSimulator = true;
    return limit;
  }

  /** Returns whether the beans may work in a real node. */
  public boolean isLimitOfSimulator() {
    return isLimitOfSimulator;
  }

  private InjectionException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns this failure with the line that selects a part's challenge. */
  InjectionException withLineIn(Part part) {
    return new InjectionException(
        Refusals.locate(part, "glomers.challenge", PREFIX + problem()), this);
  }

  /** Returns the message without the name of the property. */
  public String problem() {
    return String.valueOf(getMessage()).replace(PREFIX, "");
  }

  /** Reports a feature of CDI that works only in a real node. */
  static InjectionException unsupported(Object user, String feature, String advice) {
    return limit(
        "%s uses %s, which the simulator does not support; %s".formatted(user, feature, advice));
  }

  /**
   * Reports that a bean threw an exception while its node started.
   *
   * @param omissions describes each part of a bean that the simulator left out, which may be the
   *     cause
   */
  public static InjectionException startFailed(Throwable failure, List<String> omissions) {
    Throwable cause =
        failure instanceof ExceptionInInitializerError && failure.getCause() != null
            ? failure.getCause()
            : failure;
    String line = NodeStack.of(cause).atUserLine();
    String notes =
        omissions.stream().map(omission -> ". Note that " + omission).collect(Collectors.joining());
    return causedBy(cause, "a node cannot start: " + cause + line + notes);
  }

  /** Reports a failure. If the cause already names an invalid property, its message is kept. */
  static InjectionException causedBy(Throwable cause, String problem) {
    boolean namesProperty =
        cause instanceof InvalidSettingException
            || cause instanceof InvalidPartException
            || cause instanceof InjectionException;
    return new InjectionException(
        namesProperty ? String.valueOf(cause.getMessage()) : PREFIX + problem, cause);
  }
}
