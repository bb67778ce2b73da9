package dev.glomers.processes;

import dev.glomers.simulation.fault.Faults;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.RealClock;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.World;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Nodes as processes of one program, on the real clock. For one run. */
public final class ProcessPlatform implements Platform, AutoCloseable {
  private static final Set<String> IMPOSSIBLE =
      Set.of("clock", "slow-disk", "failing-sync", "full-disk", "damaged-record");

  /** How long Maelstrom waits for an answer to {@code init}. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private final List<String> command;
  private final boolean loggingStderr;
  private final Duration patience;
  private final Path data;

  /** A process may take as long as {@code patience} to answer {@code init}. */
  public ProcessPlatform(
      Path program, List<String> arguments, boolean loggingStderr, Duration patience)
      throws IOException {
    this.command =
        Stream.concat(Stream.of(program.toAbsolutePath().toString()), arguments.stream()).toList();
    this.loggingStderr = loggingStderr;
    this.patience = patience;
    this.data = Files.createTempDirectory("glomers-test");
  }

  @Override
  public Clock clock() {
    return new RealClock();
  }

  @Override
  public ServerNode node(String id, World world) {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(new File(System.getProperty("java.io.tmpdir")));
    UserEnvironment.restore(builder);
    // The directory of our own nodes' journals; each run has a new one.
    builder.environment().putIfAbsent("GLOMERS_DATA_DIR", data.toString());
    return new ProcessNode(id, world, builder, loggingStderr, patience);
  }

  @Override
  public List<String> faults() {
    return Faults.names().stream().filter(name -> !IMPOSSIBLE.contains(name)).toList();
  }

  /** Removes the nodes' journals, and whatever else they keep there. */
  @Override
  public void close() {
    if (!Files.exists(data)) {
      return;
    }
    try (Stream<Path> files = Files.walk(data)) {
      // What is in a directory comes after it
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
