package dev.glomers.node;

import dev.glomers.node.NodeStart.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Identifies the process that starts and restarts this node, such as Maelstrom.
 *
 * <p>The harness is the node's parent process, unless a launcher script starts the node without
 * {@code exec}. Each restart then has a new parent, so the harness is the first ancestor that is no
 * launcher.
 */
final class Harness {
  private static final Set<String> SHELLS =
      Set.of("sh", "ash", "bash", "busybox", "csh", "dash", "fish", "ksh", "mksh", "tcsh", "zsh");

  private Harness() {}

  /** Returns the harness's process ID. A node that is started by hand belongs to its shell. */
  static long pid(Reason reason) {
    ProcessHandle ancestor = ProcessHandle.current().parent().orElse(null);
    while (ancestor != null && reason != Reason.MANUAL && isLauncher(ancestor)) {
      ancestor = ancestor.parent().orElse(null);
    }
    // A container hides the parent of its first process, so that process stands in for it.
    return ancestor == null ? 1 : ancestor.pid();
  }

  /** A harness writes the node's input, whereas a launcher in any language passes its own on. */
  private static boolean isLauncher(ProcessHandle process) {
    String program = process.info().command().orElse("");
    return SHELLS.contains(program.substring(program.lastIndexOf('/') + 1)) || sharesStdin(process);
  }

  /** Returns false on a system without {@code /proc}, such as macOS. */
  private static boolean sharesStdin(ProcessHandle process) {
    try {
      return Files.isSameFile(
          Path.of("/proc/self/fd/0"), Path.of("/proc/" + process.pid() + "/fd/0"));
    } catch (IOException e) {
      return false;
    }
  }
}
