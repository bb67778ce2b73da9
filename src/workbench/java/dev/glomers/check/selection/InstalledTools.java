package dev.glomers.check.selection;

import dev.glomers.guest.source.BuildTool;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.session.beans.BeanProject;
import dev.glomers.session.beans.FullBuild;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.nio.file.Path;

/** Builds with the tools of this machine. */
public record InstalledTools(StartMode mode) implements Builder {
  @Override
  public void runCommand(Path directory, String command) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", command)
            .directory(directory.toFile())
            .redirectErrorStream(true);
    try (Progress progress = Progress.start("building")) {
      progress.show(command);
      BuildTool.Result build = BuildTool.run(shell, "the build needs /bin/sh");
      if (!build.succeeded()) {
        throw new BuildFailure("the build failed: " + command, build.stdout());
      }
    }
  }

  @Override
  public NodesUnderTest buildForSimulator(UserProgram program) throws IOException {
    return SimulatedModule.build(program);
  }

  @Override
  public NodesUnderTest buildForProcesses(UserProgram program) throws IOException {
    return RealProcesses.build(program);
  }

  @Override
  public NodesUnderTest buildBeansForProcesses(Part part) throws IOException {
    if (mode.isQuickBuild()) {
      new FullBuild(new BeanProject(ApplicationClasses.installation().project())).update();
    }
    return RealProcesses.ofSolution(part);
  }
}
