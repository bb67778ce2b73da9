package dev.glomers.browser.patch;

import dev.glomers.runtime.watchdog.StallMonitor;
import dev.glomers.simulation.logging.LogCapture;
import dev.glomers.simulation.logging.NodeLog;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.Notice;
import io.quarkus.logging.Log;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Patches that remove the capture of logging, notices and the stall monitor, because the browser
 * has no log manager and no second thread. A challenge may still call Quarkus's {@code Log} and
 * JBoss Logging's {@link Logger}, but their records are discarded.
 */
public final class MonitoringPatches {
  /** The names of the classes whose methods {@code CodeGenerator} makes do nothing. */
  public static final List<String> EMPTIED_CLASSES =
      List.of(
          Log.class.getName(),
          LogCapture.class.getName(),
          StallMonitor.class.getName(),
          Notice.class.getName());

  private MonitoringPatches() {}

  /** No other thread exists that could interrupt a run. */
  @Patch(Tasks.class)
  public static void throwIfCanceled() {}

  @Patch(NodeLog.class)
  public static Map<String, Object> replaceMdc(Map<String, Object> contents) {
    return contents;
  }

  @Patch(Logger.class)
  public static Logger getLogger(String name) {
    return new SilentLogger(name);
  }

  private static final class SilentLogger extends Logger {
    private static final long serialVersionUID = 1L;

    SilentLogger(String name) {
      super(name);
    }

    @Override
    public boolean isEnabled(Level level) {
      return false;
    }

    @Override
    protected void doLog(
        Level level, String loggerClass, Object message, Object[] arguments, Throwable thrown) {}

    @Override
    protected void doLogf(
        Level level, String loggerClass, String format, Object[] arguments, Throwable thrown) {}
  }
}
