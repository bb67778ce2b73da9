package dev.glomers.node;

import dev.glomers.node.NodeStart.Reason;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Identifies the process that starts and restarts this node, such as Maelstrom.
 *
 * <p>The harness is the node's parent process, unless a launcher script starts the node without
 * {@code exec}. Each restart then has a new parent, so the harness is the first ancestor that is no
 * launcher. A harness writes the node's input and reads its output, whereas a launcher passes on
 * one of its own streams, or is a shell. Without {@code /proc}, as on macOS, the streams are
 * unknown, so exactly the shells count as launchers.
 */
final class Harness {
  private static final Set<String> SHELLS =
      Set.of("sh", "ash", "bash", "busybox", "csh", "dash", "fish", "ksh", "mksh", "tcsh", "zsh");

  private Harness() {}

  /** Returns the harness's process ID. A node that is started by hand belongs to its shell. */
  static long pid(Reason reason) {
    ProcessHandle child = ProcessHandle.current();
    ProcessHandle parent = child.parent().orElse(null);
    while (parent != null && reason != Reason.MANUAL && isLauncher(parent, child)) {
      child = parent;
      parent = parent.parent().orElse(null);
    }
    // A container hides the parent of its first process, so that process stands in for it.
    return parent == null ? 1 : parent.pid();
  }

  /**
   * Returns the process that the harness has created for this node: the outermost launcher that has
   * passed its input pipe on to the node, or else the node itself. Messages may have waited in that
   * pipe since the process started.
   *
   * <p>The rule is stricter than that of {@link #pid}, which also skips a shell or a harness that
   * has long been running and merely shares the node's output or terminal. The age of such a
   * process would make the node withhold replies that are in time.
   */
  static ProcessHandle launchedProcess() {
    ProcessHandle launched = ProcessHandle.current();
    String input = fileOf(launched, "0");
    boolean isPipe = input.startsWith("pipe:") || input.startsWith("socket:");
    ProcessHandle parent = launched.parent().orElse(null);
    while (isPipe && parent != null && input.equals(fileOf(parent, "0"))) {
      launched = parent;
      parent = parent.parent().orElse(null);
    }
    return launched;
  }

  private static boolean isLauncher(ProcessHandle parent, ProcessHandle child) {
    String input = fileOf(child, "0");
    String program = parent.info().command().orElse("");
    boolean isShell = SHELLS.contains(program.substring(program.lastIndexOf('/') + 1));
    return input.equals(fileOf(parent, "0"))
        || fileOf(child, "1").equals(fileOf(parent, "1"))
        // In a script such as "tee in.log | node | tee out.log", other children pass on the
        // streams.
        || (isShell && !hasOpen(parent, input));
  }

  private static boolean hasOpen(ProcessHandle process, String file) {
    String[] descriptors = new File("/proc/" + process.pid() + "/fd").list();
    return descriptors != null
        && Stream.of(descriptors).anyMatch(descriptor -> fileOf(process, descriptor).equals(file));
  }

  /** Names an open file, as in {@code pipe:[7]}. An unknown file has a name that no other has. */
  private static String fileOf(ProcessHandle process, String descriptor) {
    Path link = Path.of("/proc/" + process.pid() + "/fd", descriptor);
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException e) {
      return link.toString();
    }
  }
}
