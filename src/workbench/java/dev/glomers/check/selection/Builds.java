package dev.glomers.check.selection;

import dev.glomers.part.Part;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds each program of one check only once, although several parts and threads may need it. A
 * build that has failed throws the same exception for each of them.
 */
final class Builds implements AutoCloseable {
  private record Target(UserProgram program, boolean isSimulated) {}

  private final Builder builder;
  private final Map<Target, FutureTask<NodesUnderTest>> builds = new ConcurrentHashMap<>();

  /** The results of the successful builds. A module keeps a process alive until it is closed. */
  private final Map<Target, NodesUnderTest> open = new ConcurrentHashMap<>();

  private String lastCommand = "";
  private @Nullable UserError failureOfLastCommand;

  Builds(Builder builder) {
    this.builder = builder;
  }

  /**
   * Runs a build command, unless it is the command that ran last. A new command may overwrite any
   * file, so all earlier builds are discarded. No other thread may be using a build meanwhile.
   */
  void runCommand(Path directory, String command) throws IOException {
    if (!command.equals(lastCommand)) {
      close();
      lastCommand = "";
      failureOfLastCommand = null;
      try {
        builder.runCommand(directory, command);
      } catch (UserError e) {
        failureOfLastCommand = e;
      }
      lastCommand = command;
    }
    if (failureOfLastCommand != null) {
      throw failureOfLastCommand;
    }
  }

  NodesUnderTest forSimulator(UserProgram program) throws IOException {
    return buildOnce(new Target(program, true), () -> builder.buildForSimulator(program));
  }

  NodesUnderTest forProcesses(UserProgram program) throws IOException {
    return buildOnce(new Target(program, false), () -> builder.buildForProcesses(program));
  }

  NodesUnderTest beansForProcesses(Part part) throws IOException {
    return builder.buildBeansForProcesses(part);
  }

  private NodesUnderTest buildOnce(Target target, Callable<NodesUnderTest> build)
      throws IOException {
    Callable<NodesUnderTest> buildAndKeep =
        () -> {
          try {
            NodesUnderTest nodes = build.call();
            open.put(target, nodes);
            return nodes;
          } catch (CancellationException e) {
            builds.remove(target); // A later caller starts the build again.
            throw e;
          }
        };
    FutureTask<NodesUnderTest> task =
        builds.computeIfAbsent(target, unused -> new FutureTask<>(buildAndKeep));
    task.run(); // This call does nothing if another call has started the task.
    return Tasks.await(task);
  }

  /** Closes the builds of the programs that are no longer needed. */
  void closeUnless(Predicate<UserProgram> isNeeded) {
    open.forEach(
        (target, nodes) -> {
          if (!isNeeded.test(target.program())) {
            open.remove(target);
            builds.remove(target);
            nodes.close();
          }
        });
  }

  /** Closes all builds, which also ends the simulated runs that still use them. */
  @Override
  public void close() {
    closeUnless(program -> false);
    builds.clear();
  }
}
