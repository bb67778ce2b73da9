package dev.glomers.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Builds the programs of a check. Each method throws a {@link dev.glomers.support.error.UserError}
 * if the build fails or a tool is missing.
 */
interface Builder {
  /** Runs the shell command of a {@code build} setting. */
  void runCommand(Path directory, String command) throws IOException;

  NodesUnderTest buildForSimulator(UserProgram program) throws IOException;

  NodesUnderTest buildForProcesses(UserProgram program) throws IOException;

  /** Returns the launcher of the Java challenge that a part selects. */
  NodesUnderTest buildBeansForProcesses(Part part) throws IOException;
}
