package dev.glomers.simulation.logging;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Diverts the records that simulated nodes log from the process's handlers to each {@link NodeLog}.
 * Several threads may simulate different parts at once, and they all share the process's loggers.
 * The loggers therefore stay intercepted until the last thread closes its capture.
 */
public final class LogCapture {
  // The lock of this class guards all fields.

  private static int openCount;

  /** The intercepted loggers. The list is empty while no capture is open. */
  private static List<LoggerTree> trees = List.of();

  /** The settings for which the loggers have been intercepted. */
  private static final Set<LogSettings> appliedSettings = new HashSet<>();

  private LogCapture() {}

  /** Begins a capture for the nodes of the thread's current part. {@link #close} must follow. */
  public static synchronized void open() {
    LogSettings settings = LogSettings.ofCurrentPart();
    if (openCount++ == 0) {
      trees = LoggerTree.ofProcess();
    }
    if (appliedSettings.add(settings)) {
      trees.forEach(tree -> tree.interceptFor(appliedSettings));
    }
  }

  /** Ends a capture that {@link #open} began. */
  public static synchronized void close() {
    if (--openCount == 0) {
      trees.forEach(LoggerTree::restore);
      trees = List.of();
      appliedSettings.clear();
    }
  }
}
