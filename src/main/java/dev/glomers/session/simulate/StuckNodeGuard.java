package dev.glomers.session.simulate;

import dev.glomers.simulation.world.StallMonitor;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs a session on another thread, and abandons that thread if a Java node waits in a way that
 * cannot be interrupted. The {@link StallMonitor} has printed the node's line by then.
 */
final class StuckNodeGuard {
  private StuckNodeGuard() {}

  /** Returns the session's exit status, and rethrows whatever the session throws. */
  static ExitStatus run(Callable<ExitStatus> session)
      throws IOException, InterruptedException, ExecutionException {
    FutureTask<ExitStatus> task = new FutureTask<>(session);
    Runnable abandon = () -> task.cancel(/* mayInterruptIfRunning= */ false);
    StallMonitor.addStuckListener(abandon);
    try {
      Thread thread = new Thread(task, "session");
      thread.setDaemon(true);
      thread.start();
      return task.get();
    } catch (CancellationException e) {
      Notice.print("the simulation cannot continue, because a node is blocked");
      return ExitStatus.TEST_FAILED;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      } else if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      } else if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    } finally {
      StallMonitor.removeStuckListener(abandon);
    }
  }
}
