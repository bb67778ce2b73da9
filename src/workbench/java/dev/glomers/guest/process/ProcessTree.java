package dev.glomers.guest.process;

import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.cleanup.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * An operating-system process with its descendants. A script or a build tool may have started the
 * real node, so a signal goes to all of them. Signals are sent in the background, in the order of
 * the calls, and only once the process has started.
 */
final class ProcessTree {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final CleanupScope scope;
  private final Executor background;

  /** Completes when the process has started, and is cancelled if the start has failed. */
  private final CompletableFuture<Process> root = new CompletableFuture<>();

  /** Completes when the latest signal has been sent. */
  private CompletableFuture<?> lastSignal = root;

  ProcessTree(CleanupScope scope, Executor background) {
    this.scope = scope;
    this.background = background;
  }

  /**
   * Starts the process on the calling thread.
   *
   * @param connect receives the new process before any signal is sent to it
   */
  void start(ProcessBuilder command, Consumer<Process> connect) throws IOException {
    try {
      Process started = scope.start(command);
      connect.accept(started);
      root.complete(started);
    } catch (IOException e) {
      root.cancel(false);
      throw e;
    }
  }

  /** Sends a signal, such as {@code STOP}, to all processes of the tree. */
  void signal(String name) {
    afterEarlierSignals(processes -> send(name, processes));
  }

  void kill() {
    // Process.destroyForcibly would block on closing the pipes; the handles' method does not.
    afterEarlierSignals(processes -> processes.forEach(ProcessHandle::destroyForcibly));
  }

  /** Runs an action on the processes of the tree. Later signals wait until the action returns. */
  void afterEarlierSignals(Consumer<List<ProcessHandle>> action) {
    lastSignal =
        lastSignal.handleAsync(
            (previous, failure) -> {
              action.accept(Processes.treeOf(root.join().toHandle()));
              return null;
            },
            background);
  }

  /** Sends a signal at once, through the shell, because Java can only terminate a process. */
  static void send(String signal, List<ProcessHandle> receivers) {
    StringBuilder kill = new StringBuilder("kill -" + signal);
    receivers.forEach(handle -> kill.append(' ').append(handle.pid()));
    try {
      new ProcessBuilder("/bin/sh", "-c", kill.toString()).start().waitFor();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Waits until all signals have been sent, and then a few seconds at most for the exit. */
  void awaitExit() {
    lastSignal.handle((sent, failure) -> sent).join();
    if (!root.isCancelled()) {
      Processes.awaitExit(root.join(), EXIT_TIMEOUT);
    }
  }

  /** Returns the processor time that the living processes of the tree have used. */
  Duration cpuTime() {
    if (root.isCancelled() || !root.isDone()) {
      return Duration.ZERO;
    }
    return CpuTime.of(Processes.treeOf(root.join().toHandle()));
  }

  /** Returns the exit status, or nothing if the process has not exited. */
  Optional<Integer> exitStatus() {
    return Optional.ofNullable(root.getNow(null))
        .filter(started -> !started.isAlive())
        .map(Process::exitValue);
  }
}
