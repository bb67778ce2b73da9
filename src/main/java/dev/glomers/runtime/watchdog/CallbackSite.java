package dev.glomers.runtime.watchdog;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The line that has attached a callback to a stage. A method reference such as {@code
 * Optional::orElseThrow} has no stack frame, so only this line can locate its exception.
 */
final class CallbackSite {
  /** Each lambda and method reference has a class of its own, so one stack trace is enough. */
  private static final ClassValue<CallbackSite> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected CallbackSite computeValue(Class<?> type) {
          return new CallbackSite();
        }
      };

  /** Holds only the direct caller, because a library's callback serves many lines of a bean. */
  private final List<StackTraceElement> line =
      Arrays.stream(new Throwable().getStackTrace())
          .filter(
              frame -> !frame.getClassName().matches("(java|dev.glomers.runtime.watchdog)[.].*"))
          .limit(1)
          .toList();

  /** Returns the site of a callback that the caller is attaching. */
  static CallbackSite of(Object callback) {
    return BY_CLASS.get(callback.getClass());
  }

  /** Calls the callback, and adds this site to an exception that has no line of the callback. */
  <T> T call(Supplier<T> callback) {
    try {
      return callback.get();
    } catch (RuntimeException e) {
      List<StackTraceElement> inCallback =
          Arrays.stream(e.getStackTrace())
              .takeWhile(frame -> !frame.getClassName().equals(CallbackSite.class.getName()))
              .toList();
      if (new NodeStack(inCallback).userFrames().isEmpty()) {
        e.setStackTrace(
            Stream.concat(inCallback.stream(), line.stream()).toArray(StackTraceElement[]::new));
      }
      throw e;
    }
  }
}
