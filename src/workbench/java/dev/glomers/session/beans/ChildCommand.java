package dev.glomers.session.beans;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.cleanup.Processes;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.time.Duration;

/** Lets another Glomers carry out a command on this terminal. */
final class ChildCommand {
  private static final Duration MAX_CLEANUP_TIME = Duration.ofSeconds(10);

  private ChildCommand() {}

  /** Returns the exit status. The child ends with this process, or with an interrupt. */
  static int run(ProcessBuilder command) throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      // The scope does not kill the child, because the child has scopes of its own to clean up.
      Process child = UserEnvironment.restore(command).inheritIO().start();
      scope.onClose(
          () -> {
            child.destroy();
            Processes.awaitExit(child, MAX_CLEANUP_TIME);
          });
      return child.waitFor();
    } catch (InterruptedException e) {
      throw Tasks.canceledBy(e);
    }
  }
}
