package dev.glomers.support.cleanup;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Ends a process together with its descendants. The signals go through {@link ProcessHandle},
 * because the methods of {@link Process} also close the pipes, which can block.
 */
public final class Processes {
  /** How long a tool may take to exit after SIGTERM. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  private Processes() {}

  /**
   * Returns a process and its descendants, or nothing if the process has exited. The process comes
   * first, because a shell whose child is killed would go on to its next command.
   */
  public static List<ProcessHandle> treeOf(ProcessHandle root) {
    if (!root.isAlive()) {
      return List.of();
    }
    try {
      return Stream.concat(Stream.of(root), root.descendants()).toList();
    } catch (RuntimeException cannotList) {
      // On macOS, the JDK fails if the number of processes grows while it lists them.
      return List.of(root);
    }
  }

  /** Sends SIGKILL to a process and its descendants. */
  static void killTree(Process root) {
    treeOf(root.toHandle()).forEach(ProcessHandle::destroyForcibly);
  }

  /** Sends SIGTERM to a process and its descendants, and SIGKILL once the process had its time. */
  static void terminateTree(Process root) {
    List<ProcessHandle> tree = treeOf(root.toHandle());
    if (!tree.isEmpty()) {
      tree.forEach(ProcessHandle::destroy);
      awaitExit(root, GRACE_PERIOD);
      tree.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Waits until a process has exited or the time has run out. An interrupt does not end it. */
  public static void awaitExit(Process process, Duration timeout) {
    if (process.isAlive()) {
      process.onExit().completeOnTimeout(process, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    }
  }
}
