package dev.glomers.maelstrom;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * A child process that runs {@code maelstrom test}. A background thread reads Maelstrom's log
 * output to track the phase of the test and to count the partitions.
 */
public final class MaelstromRun {
  /** The symbolic link that Maelstrom points to the directory of its most recent test. */
  private static final Path LATEST_STORE_LINK = Path.of("store", "latest");

  /** The number of final log lines that are kept to explain a test that ends without results. */
  private static final int MAX_LAST_LINES = 12;

  /** The phases of a Maelstrom test, in chronological order. */
  public enum Phase {
    STARTING("jepsen.cli"),
    RUNNING("Relative time begins now"),
    RECOVERING("Waiting for recovery..."),
    ANALYZING("Run complete, writing");

    /** The end of the line that Maelstrom logs when this phase begins. */
    private final String logLineSuffix;

    Phase(String logLineSuffix) {
      this.logLineSuffix = logLineSuffix;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Process process;

  /** The directory of the test before this one, whose results must not be mistaken for new ones. */
  private final Optional<Path> previousStore;

  private final Thread logReader = new Thread(this::readLog, "maelstrom");
  private volatile Phase phase = Phase.STARTING;

  // The log reader writes these two fields. Other threads may read them only after await() has
  // returned true.
  private final Queue<String> lastLines = new ArrayDeque<>();
  private int partitions;

  MaelstromRun(ProcessBuilder builder) throws IOException {
    previousStore = latestStore();
    killChildrenAtExit();
    process = builder.redirectErrorStream(true).start();
    logReader.setDaemon(true);
    logReader.start();
  }

  private static Optional<Path> latestStore() throws IOException {
    return Files.exists(LATEST_STORE_LINK)
        ? Optional.of(LATEST_STORE_LINK.toRealPath())
        : Optional.empty();
  }

  private void readLog() {
    try (var output = process.inputReader()) {
      output.lines().forEach(this::handleLogLine);
    } catch (UncheckedIOException | IOException e) {
      // Killing the process closes its output, and then there is nothing left to read.
    }
  }

  private void handleLogLine(String line) {
    if (lastLines.size() == MAX_LAST_LINES) {
      lastLines.remove();
    }
    lastLines.add(line);
    for (Phase next : Phase.values()) {
      if (next.compareTo(phase) > 0 && line.endsWith(next.logLineSuffix)) {
        phase = next;
      }
    }
    // Maelstrom logs a partition as a map from node names to the peers that they cannot reach. The
    // opening quote of a node name excludes an empty map, which is a partition that separates no
    // nodes.
    if (line.contains(":nemesis") && line.contains("[:isolated {\"")) {
      partitions++;
    }
  }

  public Phase phase() {
    return phase;
  }

  /** Waits for Maelstrom to exit. Returns false if Maelstrom is still running after the timeout. */
  public boolean await(Duration timeout) throws InterruptedException {
    if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      return false;
    }
    logReader.join();
    return true;
  }

  /** Reads the results after Maelstrom has exited. Returns empty if Maelstrom wrote no results. */
  public Optional<MaelstromResults> readResults() throws IOException {
    Optional<Path> store = latestStore();
    if (store.equals(previousStore)
        || !Files.exists(LATEST_STORE_LINK.resolve(MaelstromResults.FILE_NAME))) {
      return Optional.empty();
    }
    return Optional.of(MaelstromResults.read(store.orElseThrow(), partitions));
  }

  /** Returns the last lines that Maelstrom logged before it exited. */
  public List<String> lastLines() {
    return List.copyOf(lastLines);
  }

  /** Terminates Maelstrom and all processes that it started, including the nodes. */
  public void kill() {
    killProcessTree(process.toHandle());
  }

  /**
   * Registers a shutdown hook that terminates all child processes of this JVM. Call this method
   * before starting a child, because the JVM may be stopped immediately after the child starts.
   */
  static void killChildrenAtExit() {
    Runnable hook = () -> ProcessHandle.current().children().forEach(MaelstromRun::killProcessTree);
    Runtime.getRuntime().addShutdownHook(new Thread(hook));
  }

  private static void killProcessTree(ProcessHandle root) {
    root.descendants().forEach(ProcessHandle::destroyForcibly);
    root.destroy();
  }
}
