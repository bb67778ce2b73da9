package dev.glomers.runtime.host;

import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.NodeStack;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Logs the first exception of each place, and counts the others. A place is a type of exception
 * together with the line that throws it. Any thread may call this class.
 */
final class ExceptionLog {
  private final Consumer<String> log;
  private final Map<String, Long> countsByPlace = new LinkedHashMap<>();

  /** The exceptions that have been counted. One exception can fail many stages. */
  private final Set<Throwable> counted = Collections.newSetFromMap(new WeakHashMap<>());

  ExceptionLog(Consumer<String> log) {
    this.log = log;
  }

  /**
   * Returns whether an exception needs no log line. A full disk and a timeout are ordinary
   * outcomes, a cancellation is intended, and the watchdog reports its own findings.
   */
  static boolean isSilent(Throwable exception) {
    return exception instanceof StorageException.Full
        || exception instanceof TimeoutException
        || exception instanceof CancellationException
        || exception instanceof NodeBug;
  }

  synchronized boolean contains(Throwable exception) {
    return counted.contains(exception);
  }

  /**
   * Counts an exception, and logs it if it is the first of its place.
   *
   * @param source the kind of code that has thrown, such as "timer"
   * @param text describes the exception
   * @param context is appended to the log line, such as the message that was being handled
   */
  synchronized void add(String source, Throwable exception, String text, String context) {
    counted.add(exception);
    NodeStack stack = NodeStack.of(exception);
    String place = source + " threw " + exception.getClass().getName() + stack.atUserLine();
    if (countsByPlace.merge(place, 1L, Long::sum) == 1) {
      log.accept(source + " failed: " + text + stack.atUserLines() + context);
    }
  }

  /** Logs the count of each place whose later exceptions were not logged. */
  synchronized void logCounts() {
    countsByPlace.forEach(
        (place, count) -> {
          if (count > 1) {
            log.accept(count + " times in all, a " + place);
          }
        });
  }
}
