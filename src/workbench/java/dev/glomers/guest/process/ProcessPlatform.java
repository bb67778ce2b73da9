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
import dev.glomers.support.files.Directories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs each node of a test as a process of the same program, on the real clock. An instance serves
 * one run and must be closed afterwards.
 */
public final class ProcessPlatform implements Platform, AutoCloseable {
  private final List<String> command;
  private final ProcessLanguage language;
  private final boolean echoStderr;
  private final Duration initTimeout;
  private final Path dataDirectory;
  private StderrFilter stderrFilter = StderrFilter.NONE;

  /**
   * Creates a platform for a program and its arguments.
   *
   * @param echoStderr whether to copy the nodes' stderr to our own
   * @param language reads the program's stacks, if the program is written in that language
   */
  public ProcessPlatform(
      Path program, List<String> arguments, boolean echoStderr, ProcessLanguage language)
      throws IOException {
    this(program, arguments, echoStderr, language, ProgramNode.MAELSTROM_INIT_TIMEOUT);
  }

  ProcessPlatform(
      Path program,
      List<String> arguments,
      boolean echoStderr,
      ProcessLanguage language,
      Duration initTimeout)
      throws IOException {
    this.command =
        Stream.concat(Stream.of(program.toAbsolutePath().toString()), arguments.stream()).toList();
    this.language = language;
    this.echoStderr = echoStderr;
    this.initTimeout = initTimeout;
    this.dataDirectory = Files.createTempDirectory("glomers-test");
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
        id, world, new NodeProgram(newBuilder(), language, echoStderr, stderrFilter, initTimeout));
  }

  /** Starts the program as for a node, sends it nothing, and returns whether it soon exits. */
  public boolean exitsWithoutInput() throws IOException {
    ProcessBuilder builder =
        newBuilder().redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    ProcessTree tree = new ProcessTree(Runnable::run);
    try {
      tree.start(builder, process -> {});
      tree.awaitExit();
      return tree.exitStatus().isPresent();
    } finally {
      tree.kill();
    }
  }

  private ProcessBuilder newBuilder() {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(new File(System.getProperty("java.io.tmpdir")));
    UserEnvironment.restore(builder);
    // If the program is one of our own nodes, it keeps its journal in this run's directory.
    builder.environment().putIfAbsent("GLOMERS_DATA_DIR", dataDirectory.toString());
    return builder;
  }

  @Override
  public List<String> faults() {
    return Fault.idsFor(NodeKind.PROCESS);
  }

  /** Deletes the run's data directory with everything that the nodes wrote there. */
  @Override
  public void close() {
    try {
      Directories.deleteTree(dataDirectory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
