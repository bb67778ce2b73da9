package dev.glomers.support.cleanup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Inspects other processes, and ends them together with their descendants. The signals go through
 * {@link ProcessHandle}, because the methods of {@link Process} also close the pipes, which can
 * block.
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

  /** Returns what {@code ps} prints about some processes, or an empty text if it cannot run. */
  public static String describeWithPs(List<ProcessHandle> processes, String... options) {
    String pids =
        processes.stream().map(each -> Long.toString(each.pid())).collect(Collectors.joining(","));
    List<String> command = new ArrayList<>(List.of("/bin/ps"));
    command.addAll(List.of(options));
    command.addAll(List.of("-p", pids));
    ProcessBuilder ps = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream output = ps.start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException notInstalled) {
      return "";
    }
  }

  /** Sends SIGKILL to a process and its descendants. */
  static void killTree(ProcessHandle root) {
    treeOf(root).forEach(ProcessHandle::destroyForcibly);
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
