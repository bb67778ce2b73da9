package dev.glomers.session.beans;

import dev.glomers.part.Parts;
import dev.glomers.session.beans.QuickBuild.Work;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.List;

/**
 * Decides which process runs a command in a project, and with which classes. Each method returns
 * the command's exit status.
 *
 * <pre>
 * this process is     check            simulate, watch    test, maelstrom
 * Glomers on a JVM    quick build      quick build        full build
 * native Glomers      plain JVM        plain JVM          full build
 * a project's build   plain JVM        its own classes    its own classes
 * </pre>
 *
 * <p>A full build also takes the place of a quick build that is not possible. After an edit, a
 * project's build hands every command to a plain JVM.
 *
 * @param arguments the command line, for another process
 */
public record ProjectCommands(BeanProject project, List<String> arguments, StartMode mode) {
  /** Returns whether this process already has the project's classes as the source is now. */
  public boolean hasCurrentClasses() {
    // Dev mode and tests run from the classes that Maven has just compiled.
    return mode.hasProject() && (FullBuild.isThisProcess() || !mode.isPackaged());
  }

  /** Returns whether the project has a part of this name or number. */
  public boolean definesPart(String name) throws IOException {
    return QuickBuild.runWithConfiguration(
        project,
        () -> {
          Parts parts = Parts.find();
          return parts.resolveName(name).filter(parts.names()::contains).isPresent();
        });
  }

  /** Runs a command that makes its own builds, because it may need a new one after each save. */
  public int runBuilding(Work<Integer> command) throws IOException {
    return PlainJvm.isNeeded(mode) && !hasCurrentClasses()
        ? PlainJvm.run(project, arguments, mode)
        : command.run();
  }

  /** Runs a command that simulates the beans, or reads their configuration. */
  public int runWithClasses(Work<Integer> command) throws IOException {
    if (mode.hasProject()) {
      return runAsBuilt(command);
    } else if (PlainJvm.isNeeded(mode)) {
      return PlainJvm.run(project, arguments, mode);
    }
    try {
      return QuickBuild.runWith(project, command);
    } catch (QuickBuild.NotPossibleException e) {
      Notice.print(String.valueOf(e.getMessage()));
      return runInFullBuild();
    }
  }

  /** Runs a command that starts the project's nodes as processes. */
  public int runWithLaunchers(Work<Integer> command) throws IOException {
    return mode.hasProject() ? runAsBuilt(command) : runInFullBuild();
  }

  private int runAsBuilt(Work<Integer> command) throws IOException {
    boolean isOwnProject = Installation.find().project().equals(project.root());
    boolean isStale = isOwnProject && !hasCurrentClasses() && !new FullBuild(project).isUpToDate();
    return isStale ? PlainJvm.run(project, arguments, mode) : command.run();
  }

  private int runInFullBuild() throws IOException {
    return new FullBuild(project).update().run(arguments);
  }
}
