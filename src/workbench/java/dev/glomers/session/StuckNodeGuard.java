package dev.glomers.session;

import dev.glomers.runtime.watchdog.StallMonitor;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a session on another thread, and abandons that thread if a Java node waits in a way that
 * cannot be interrupted. The {@link StallMonitor} has printed the node's line by then.
 */
public final class StuckNodeGuard {
  private static final AtomicBoolean GUARDS_EXIT = new AtomicBoolean();

  private StuckNodeGuard() {}

  /** Returns the session's exit status, and rethrows whatever the session throws. */
  public static ExitStatus run(Callable<ExitStatus> session) throws IOException {
    if (!GUARDS_EXIT.getAndSet(true)) {
      Runtime.getRuntime()
          .addShutdownHook(Tasks.newDaemon("exit guard", StuckNodeGuard::failIfNodeExits));
    }
    FutureTask<ExitStatus> task = new FutureTask<>(session);
    Runnable abandon = () -> task.cancel(/* mayInterruptIfRunning= */ false);
    StallMonitor.addStuckListener(abandon);
    try {
      Tasks.newDaemon("session", task).start();
      return Tasks.await(task);
    } catch (CancellationException e) {
      if (!task.isCancelled()) {
        throw e;
      }
      Notice.print("the simulation cannot continue, because a node is blocked");
      return ExitStatus.TEST_FAILED;
    } finally {
      StallMonitor.removeStuckListener(abandon);
    }
  }

  /** A node that calls {@code System.exit(0)} must not make the command succeed. */
  private static void failIfNodeExits() {
    StallMonitor.findExit()
        .ifPresent(
            bug -> {
              Notice.print("in a simulated node, " + bug);
              CleanupScope.closeAllBeforeHalt();
              Runtime.getRuntime().halt(ExitStatus.TEST_FAILED.code());
            });
  }
}
