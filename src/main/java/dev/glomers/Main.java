package dev.glomers;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.part.PartSources;
import dev.glomers.runtime.StorageException;
import dev.glomers.runtime.watchdog.ApplyError;
import dev.glomers.startup.JvmSettings;
import dev.glomers.startup.NodeApplication;
import dev.glomers.startup.ProcessConfig;
import dev.glomers.startup.StartOptions;
import dev.glomers.startup.Workbench;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.index.StartMode;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * The entry point. It runs the stdio loop of one node, or hands any other command to the {@link
 * Workbench}. A node's process loads nothing of the workbench.
 *
 * <p>For a node, this class only prepares the configuration. Quarkus then starts {@link
 * NodeApplication}, whose {@link dev.glomers.node.StdioNode} selects the challenge bean by its
 * name.
 */
@QuarkusMain
public final class Main {

  public static void main(String... args) {
    StartMode mode = StartMode.current();
    JvmSettings.apply(mode);
    PrintStream stdout = System.out;
    PrintStream stderr = System.err;
    try {
      startOrShowHelp(mode, args);
    } catch (RuntimeException failure) {
      exit(ExitStatus.ERROR.code(), failure);
    } finally {
      // Dev mode and tests call this method again in the same JVM.
      System.setOut(stdout);
      System.setErr(stderr);
      CommandLineProperties.clear();
    }
  }

  /** Without arguments, only the configuration tells whether the process is a node. */
  private static void startOrShowHelp(StartMode mode, String... args) {
    PrintStream stderr = System.err;
    try {
      start(mode, args);
    } catch (StartOptions.NoCommandException e) {
      System.setErr(stderr);
      start(mode, "--help");
    }
  }

  /** Reading the configuration may print notices, so the streams are set up first. */
  private static void start(StartMode mode, String... args) {
    StartOptions options = StartOptions.parse(args);
    if (options.runsNode()) {
      NodeApplication.setUpStderr();
      configure(mode, options);
      NodeApplication.startReadingEarly(mode);
      Quarkus.run(NodeApplication.class, Main::exit, args);
    } else {
      Workbench workbench = Workbench.load();
      workbench.setUpTerminal();
      configure(mode, options);
      workbench.run(args, Main::exit);
    }
  }

  private static void configure(StartMode mode, StartOptions options) {
    CommandLineProperties.set(options.properties());
    PartSources.setUserDirectory(options.partsDirectory());
    ProcessConfig.select(options, mode);
    JvmSettings.hideEnvFileFromQuarkus(mode);
  }

  /**
   * Reports the failure, if any, and exits through Quarkus's default handler. That handler ends the
   * process, except in a test, where it only records the status.
   */
  private static void exit(int status, @Nullable Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      // Other threads may still fill the heap, so only FatalErrors can end the process reliably.
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
    }
    int exitCode = status;
    if (failure != null) {
      ErrorReport.print(ProcessConfig.explain(failure));
      boolean lacksState = failure instanceof StorageException || failure instanceof ApplyError;
      exitCode = (lacksState ? ExitStatus.STORAGE_FAILURE : ExitStatus.ERROR).code();
    }
    ApplicationLifecycleManager.getDefaultExitCodeHandler().accept(exitCode, null);
  }
}
