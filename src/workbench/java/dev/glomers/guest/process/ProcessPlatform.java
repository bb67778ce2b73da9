package dev.glomers.guest.process;

import dev.glomers.guest.ProgramNode;
import dev.glomers.guest.UserEnvironment;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.RealClock;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.World;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs each node of a test as a process of the same program, on the real clock. An instance serves
 * one run and must be closed afterwards.
 */
public final class ProcessPlatform implements Platform, AutoCloseable {
  private static final Duration MAX_WAIT_FOR_EXIT = Duration.ofSeconds(5);

  private final CleanupScope scope = CleanupScope.open();
  private final ProcessBuilder command;
  private final ProcessLanguage language;
  private final boolean echoStderr;
  private final Duration initTimeout;
  private StderrFilter stderrFilter = StderrFilter.NONE;

  /**
   * Creates a platform for a program and its arguments.
   *
   * @param echoStderr whether to copy the nodes' stderr to our own
   * @param language reads the program's stacks, if the program is written in that language
   */
  public ProcessPlatform(
      Path program,
      List<String> arguments,
      NodeDirectories directories,
      boolean echoStderr,
      ProcessLanguage language)
      throws IOException {
    this(program, arguments, directories, echoStderr, language, ProgramNode.MAELSTROM_INIT_TIMEOUT);
  }

  ProcessPlatform(
      Path program,
      List<String> arguments,
      NodeDirectories directories,
      boolean echoStderr,
      ProcessLanguage language,
      Duration initTimeout)
      throws IOException {
    List<String> words =
        Stream.concat(Stream.of(program.toAbsolutePath().toString()), arguments.stream()).toList();
    this.command = UserEnvironment.restore(new ProcessBuilder(words));
    this.language = language;
    this.echoStderr = echoStderr;
    this.initTimeout = initTimeout;
    try {
      directories.applyTo(command, scope);
    } catch (IOException e) {
      scope.close();
      throw e;
    }
  }

  /** Passes the stderr of all nodes through a filter. Call this method before the run starts. */
  public void filterStderr(StderrFilter filter) {
    stderrFilter = filter;
  }

  @Override
  public Clock clock() {
    return new RealClock();
  }

  @Override
  public ServerNode node(String id, World world) {
    return new ProcessNode(
        id,
        world,
        new NodeProgram(command, scope, language, echoStderr, stderrFilter, initTimeout));
  }

  /**
   * Starts the program as for a node, sends it nothing, and returns whether it soon exits. The
   * platform serves no run afterwards.
   */
  public boolean exitsWithoutInput() throws IOException {
    command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    return Tasks.awaitEnd(scope.start(command).onExit(), MAX_WAIT_FOR_EXIT);
  }

  @Override
  public List<String> faults() {
    return Fault.idsFor(NodeKind.PROCESS);
  }

  /** Kills the processes that the nodes have left behind, and deletes the temporary files. */
  @Override
  public void close() {
    scope.close();
  }
}
