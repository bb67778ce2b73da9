package dev.glomers.session.project;

import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.text.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Warns a learner who runs a command without a program inside their project. Only {@code check}
 * reads the project's file, so any other command then tests a Java solution.
 */
public final class OwnProgramHint {
  private OwnProgramHint() {}

  /** Prints the warning on stderr if it applies, with the command that tests the user's program. */
  public static void printIfInProject(TestSpec spec, List<Part> parts) {
    Path root = ProjectFile.findRoot(Path.of("").toAbsolutePath());
    boolean namesNodes = spec.program() != null || spec.properties().containsKey(Solution.PROPERTY);
    if (namesNodes || !ProjectFile.existsIn(root)) {
      return;
    }
    Notice.print(
        "this command runs %s, and not the programs in %s"
            .formatted(WhoseNodes.nameOf(parts.get(0), Optional.empty()), ProjectFile.NAME));
    String command =
        ReplayCommand.formatCheck(spec, spec.isWorkload() ? PartSelector.ALL : spec.part());
    CommandLayout.labeled("to test yours:", command, Layout.current()).forEach(System.err::println);
  }
}
