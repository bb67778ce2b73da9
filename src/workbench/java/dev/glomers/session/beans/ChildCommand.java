package dev.glomers.session.beans;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;

/** Lets another Glomers carry out a command on this terminal. */
final class ChildCommand {
  private ChildCommand() {}

  /** Returns the exit status. The child ends with this process, or with an interrupt. */
  static int run(ProcessBuilder command) throws IOException {
    Process child = UserEnvironment.restore(command).inheritIO().start();
    Thread stopper = Tasks.newDaemon("stop child", child::destroy);
    Runtime.getRuntime().addShutdownHook(stopper);
    try {
      return child.waitFor();
    } catch (InterruptedException e) {
      child.destroy();
      throw Tasks.canceledBy(e);
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(stopper);
      } catch (IllegalStateException shutdownHasBegun) {
        // The hook has ended the child.
      }
    }
  }
}
