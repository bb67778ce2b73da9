package dev.glomers.simulation.logging;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jboss.logmanager.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * Diverts the records that simulated nodes log from the process's handlers to each {@link NodeLog}.
 *
 * <p>Every logging API that Quarkus supports ends in a {@link Logger}. Loggers are shared by the
 * whole process, but the levels belong to a part. While any thread has a capture open, the loggers
 * are therefore changed in three ways, and closing the last capture undoes the changes:
 *
 * <ol>
 *   <li>Their levels are lowered as far as any simulated part requires.
 *   <li>An additional handler passes a node's record to that node's log, if the part's level allows
 *       it.
 *   <li>The existing handlers ignore the nodes' records, and those records that only the lowered
 *       levels let through.
 * </ol>
 */
public final class LogCapture {
  /**
   * The two ways to find a logger. They find the same logger if JBoss LogManager is the JVM's log
   * manager. Otherwise SLF4J still uses the loggers of JBoss LogManager, and the other APIs do not.
   */
  private static final List<Function<String, Logger>> LOGGER_TREES =
      List.of(Logger::getLogger, name -> LogContext.getLogContext().getLogger(name));

  private static final Handler TO_NODE_LOG = new NodeLogHandler();

  /** The level that each intercepted logger had before; empty if the logger inherited its level. */
  private static final Map<Logger, Optional<Level>> originalLevels = new ConcurrentHashMap<>();

  // The lock of this class guards the following fields.
  private static final Set<LogSettings> appliedSettings = new HashSet<>();
  private static final Deque<Runnable> undoSteps = new ArrayDeque<>();
  private static int openCount;

  private LogCapture() {}

  /** Begins a capture for the nodes of the thread's current part. {@link #close} must follow. */
  public static void open() {
    LogSettings settings = LogSettings.ofCurrentPart();
    synchronized (LogCapture.class) {
      openCount++;
      if (appliedSettings.add(settings)) {
        for (Function<String, Logger> tree : LOGGER_TREES) {
          settings.categories().forEach(category -> intercept(tree, category));
        }
        originalLevels.keySet().forEach(LogCapture::lowerLevel);
      }
    }
  }

  /** Ends a capture that {@link #open} began. */
  public static synchronized void close() {
    if (--openCount > 0) {
      return;
    }
    while (!undoSteps.isEmpty()) {
      undoSteps.pop().run();
    }
    originalLevels.clear();
    appliedSettings.clear();
  }

  private static void intercept(Function<String, Logger> tree, String category) {
    Logger logger = tree.apply(category);
    // JBoss LogManager returns a new object for the same logger each time, so names are compared.
    boolean isIntercepted =
        originalLevels.keySet().stream().anyMatch(other -> isSameLogger(logger, other));
    if (isIntercepted) {
      return;
    }
    originalLevels.put(logger, Optional.ofNullable(logger.getLevel()));
    for (Handler handler : logger.getHandlers()) {
      Filter filter = handler.getFilter();
      handler.setFilter(
          record -> isForProcess(tree, record) && (filter == null || filter.isLoggable(record)));
      undoSteps.push(() -> handler.setFilter(filter));
    }
    if (category.equals(LogSettings.ROOT) || !logger.getUseParentHandlers()) {
      logger.addHandler(TO_NODE_LOG);
      undoSteps.push(() -> logger.removeHandler(TO_NODE_LOG));
    }
  }

  private static boolean isSameLogger(Logger first, Logger second) {
    return first.getName().equals(second.getName()) && isJBoss(first) == isJBoss(second);
  }

  private static boolean isJBoss(Logger logger) {
    return logger instanceof org.jboss.logmanager.Logger;
  }

  private static void lowerLevel(Logger logger) {
    for (LogSettings settings : appliedSettings) {
      Level needed = settings.levelOf(logger.getName());
      if (!needed.equals(Level.OFF) && !logger.isLoggable(needed)) {
        Level previous = logger.getLevel();
        logger.setLevel(needed);
        undoSteps.push(() -> logger.setLevel(previous));
      }
    }
  }

  /** Returns whether a record comes from outside the nodes, and passes the original levels. */
  private static boolean isForProcess(Function<String, Logger> tree, LogRecord record) {
    if (NodeLog.current() != null) {
      return false;
    }
    Logger logger = tree.apply(categoryOf(record));
    for (; logger != null; logger = logger.getParent()) {
      Level level = originalLevel(logger);
      if (level != null) {
        return record.getLevel().intValue() >= level.intValue();
      }
    }
    return true;
  }

  private static @Nullable Level originalLevel(Logger logger) {
    for (Map.Entry<Logger, Optional<Level>> entry : originalLevels.entrySet()) {
      if (isSameLogger(logger, entry.getKey())) {
        return entry.getValue().orElse(null);
      }
    }
    return logger.getLevel();
  }

  private static String categoryOf(LogRecord record) {
    return Objects.requireNonNullElse(record.getLoggerName(), LogSettings.ROOT);
  }

  /** Passes each record to the log of the node that the calling thread is running, if any. */
  private static final class NodeLogHandler extends Handler {
    @Override
    public void publish(LogRecord record) {
      NodeLog log = NodeLog.current();
      if (log == null) {
        return;
      }
      LogSettings settings = LogSettings.ofCurrentPart();
      if (record.getLevel().intValue() >= settings.levelOf(categoryOf(record)).intValue()) {
        format(record, settings, log).forEach(log::add);
      }
    }

    /** Formats a record. As in a real node, a failure to do so does not disturb the caller. */
    private static List<String> format(LogRecord record, LogSettings settings, NodeLog log) {
      try {
        return settings.format().lines(record, log.wallClock());
      } catch (RuntimeException e) {
        return List.of("cannot format the log message \"" + record.getMessage() + "\": " + e);
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
