package dev.glomers.simulation.logging;

import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;

/**
 * Passes each record to the log of the node that the calling thread is running, if there is one.
 */
final class NodeLogHandler extends Handler {
  @Override
  public void publish(LogRecord record) {
    NodeLog log = NodeLog.current();
    if (log == null) {
      return;
    }
    LogSettings settings = LogSettings.ofCurrentPart();
    if (settings.shows(record)) {
      format(record, settings.format(), log).forEach(log::add);
    }
  }

  /** Formats a record. As in a real node, a failure to do so does not disturb the caller. */
  private static List<String> format(LogRecord record, RecordFormat format, NodeLog log) {
    try {
      return format.lines(record, log.wallClock());
    } catch (RuntimeException e) {
      return List.of("cannot format the log message \"" + record.getMessage() + "\": " + e);
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
