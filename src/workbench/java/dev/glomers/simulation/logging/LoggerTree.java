package dev.glomers.simulation.logging;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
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
 * A hierarchy of the process's loggers, and the temporary changes that divert the records of
 * simulated nodes from it. Every logging API that Quarkus supports ends in a {@link Logger}.
 *
 * <p>A logger is intercepted if a part sets a level for its category. It changes in three ways:
 *
 * <ol>
 *   <li>Its level is lowered as far as any simulated part requires.
 *   <li>Its handlers ignore the nodes' records, and the records that only a lowered level lets
 *       through.
 *   <li>If it passes no records on to a parent, it gets a {@link NodeLogHandler}.
 * </ol>
 */
final class LoggerTree {
  /**
   * An intercepted logger, with the level that it had before, or null if it inherited its level.
   */
  private record Intercepted(Logger logger, @Nullable Level originalLevel) {}

  private final Function<String, Logger> loggersByCategory;

  /** The intercepted loggers by category. Any thread that logs reads this map. */
  private final Map<String, Intercepted> intercepted = new ConcurrentHashMap<>();

  /** The steps that undo the changes, with the latest change first. */
  private final Deque<Runnable> undoSteps = new ArrayDeque<>();

  private LoggerTree(Function<String, Logger> loggersByCategory) {
    this.loggersByCategory = loggersByCategory;
  }

  /**
   * Returns the process's hierarchies. There is only one if JBoss LogManager is the JVM's log
   * manager. Otherwise, as in an IDE, SLF4J uses its loggers and the other APIs use the JDK's.
   */
  static List<LoggerTree> ofProcess() {
    LoggerTree jboss = new LoggerTree(category -> LogContext.getLogContext().getLogger(category));
    return Logger.getLogger(LogSettings.ROOT) instanceof org.jboss.logmanager.Logger
        ? List.of(jboss)
        : List.of(jboss, new LoggerTree(Logger::getLogger));
  }

  /** Changes the loggers so that they serve the nodes of all parts that have these settings. */
  void interceptFor(Set<LogSettings> allSettings) {
    for (LogSettings settings : allSettings) {
      for (String category : settings.categories()) {
        if (!intercepted.containsKey(category)) {
          intercept(category);
        }
      }
    }
    intercepted.forEach(
        (category, each) ->
            allSettings.forEach(settings -> lowerLevel(each.logger(), settings.levelOf(category))));
  }

  /** Undoes all changes. The tree must not be used afterwards. */
  void restore() {
    undoSteps.forEach(Runnable::run);
  }

  private void intercept(String category) {
    Logger logger = loggersByCategory.apply(category);
    intercepted.put(category, new Intercepted(logger, logger.getLevel()));
    for (Handler handler : logger.getHandlers()) {
      Filter filter = handler.getFilter();
      handler.setFilter(
          record -> isForProcess(record) && (filter == null || filter.isLoggable(record)));
      undoSteps.push(() -> handler.setFilter(filter));
    }
    if (category.equals(LogSettings.ROOT) || !logger.getUseParentHandlers()) {
      Handler toNodeLog = new NodeLogHandler();
      logger.addHandler(toNodeLog);
      undoSteps.push(() -> logger.removeHandler(toNodeLog));
    }
  }

  private void lowerLevel(Logger logger, Level needed) {
    if (!needed.equals(Level.OFF) && !logger.isLoggable(needed)) {
      Level previous = logger.getLevel();
      logger.setLevel(needed);
      undoSteps.push(() -> logger.setLevel(previous));
    }
  }

  /** Returns whether a record comes from outside the nodes, and passes the original levels. */
  private boolean isForProcess(LogRecord record) {
    if (NodeLog.current() != null) {
      return false;
    }
    Level threshold =
        originalEffectiveLevel(loggersByCategory.apply(LogSettings.categoryOf(record)));
    return record.getLevel().intValue() >= threshold.intValue();
  }

  /** Returns the level that a logger had or inherited before any logger was intercepted. */
  private Level originalEffectiveLevel(@Nullable Logger logger) {
    if (logger == null) {
      return Level.ALL;
    }
    Intercepted changed = intercepted.get(logger.getName());
    Level own = changed == null ? logger.getLevel() : changed.originalLevel();
    return own != null ? own : originalEffectiveLevel(logger.getParent());
  }
}
