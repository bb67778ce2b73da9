package dev.glomers.browser;

import dev.glomers.simulation.logging.LogCapture;
import dev.glomers.simulation.logging.NodeLog;
import dev.glomers.simulation.world.StallMonitor;
import io.quarkus.logging.Log;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.MethodHolder;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;

/**
 * Patches that remove the capture of logging and the stall monitor, because the browser has neither
 * a log manager nor a second thread. A challenge may still call Quarkus's {@code Log} and JBoss
 * Logging's {@link Logger}, but their records are discarded.
 */
public final class MonitoringPatches {
  /** The names of the classes to which {@link Patcher} applies {@link #emptyAllMethods}. */
  static final List<String> EMPTIED_CLASSES =
      List.of(Log.class.getName(), LogCapture.class.getName(), StallMonitor.class.getName());

  private MonitoringPatches() {}

  @Patch(NodeLog.class)
  public static Map<String, Object> replaceMdc(Map<String, Object> contents) {
    return contents;
  }

  @Patch(Logger.class)
  public static Logger getLogger(String name) {
    return new SilentLogger(name);
  }

  /** Makes each method of a class do nothing, and return false if it returns a boolean. */
  static void emptyAllMethods(ClassHolder target, ClassHolderTransformerContext context) {
    for (MethodHolder method : List.copyOf(target.getMethods())) {
      if (method.getResultType().equals(ValueType.VOID)) {
        ProgramEmitter.create(method, context.getHierarchy()).exit();
      } else if (method.getResultType().equals(ValueType.BOOLEAN)) {
        ProgramEmitter.create(method, context.getHierarchy()).constant(0).returnValue();
      }
    }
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
