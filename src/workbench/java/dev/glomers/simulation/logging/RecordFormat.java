package dev.glomers.simulation.logging;

import dev.glomers.runtime.watchdog.NodeStack;
import java.time.Instant;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Formats a log record as a real node's console does, but with nothing that varies between two runs
 * of a seed: the time is simulated, the thread, process and host are constants, and a stack trace
 * ends with the node's own code.
 */
final class RecordFormat {
  /** Matches the symbol for the real time since the start of logging, with its width. */
  private static final String RELATIVE_TIME = "(?<!%)%[-.\\d]*r";

  private final PatternFormatter formatter;

  /** Creates a format from a value of {@code quarkus.log.console.format}. */
  RecordFormat(String pattern) {
    formatter = new PatternFormatter("%z{UTC}" + pattern.replaceAll(RELATIVE_TIME, ""));
  }

  /** Returns the lines of a record that was logged at the given simulated time. */
  List<String> lines(LogRecord record, Instant time) {
    String message = formatter.format(deterministicCopy(record, time)).stripTrailing();
    return (message + stackTrace(record.getThrown())).lines().toList();
  }

  /** Returns a copy of a record without its exception, and without facts about the real process. */
  private static ExtLogRecord deterministicCopy(LogRecord original, Instant time) {
    ExtLogRecord record = new ExtLogRecord(ExtLogRecord.wrap(original));
    record.setInstant(time);
    record.setThreadName("main");
    record.setLongThreadID(1);
    record.setProcessName("glomers");
    record.setProcessId(1);
    record.setHostName("localhost");
    record.setThrown(null);
    return record;
  }

  /** Describes an exception and its causes, each with the frames down to the node's own code. */
  private static String stackTrace(@Nullable Throwable thrown) {
    StringBuilder text = new StringBuilder();
    // The causes may form a cycle.
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
      text.append(text.isEmpty() ? ": " : "\nCaused by: ").append(cause);
      for (String frame : NodeStack.of(cause).linesThroughUserCode()) {
        text.append("\n\tat ").append(frame);
      }
    }
    return text.toString();
  }
}
