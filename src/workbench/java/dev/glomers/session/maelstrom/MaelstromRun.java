package dev.glomers.session.maelstrom;

import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.EscapeSequences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A child process that runs {@code maelstrom test}. A background thread passes its output to a
 * {@link MaelstromLog}.
 */
final class MaelstromRun {
  private final Process process;
  private final MaelstromLog log = new MaelstromLog();
  private final Thread logReader = Tasks.newDaemon("maelstrom", this::readLog);

  MaelstromRun(Process process) {
    this.process = process;
    logReader.start();
  }

  private void readLog() {
    try (var output = process.inputReader()) {
      output.lines().map(EscapeSequences::removeFrom).forEach(log::add);
    } catch (UncheckedIOException | IOException e) {
      // Killing the process closes its output, and then there is nothing left to read.
    }
  }

  /** Returns the facts that Maelstrom has printed so far. */
  MaelstromLog log() {
    return log;
  }

  /** Waits for Maelstrom to exit. Returns false if Maelstrom is still running after the timeout. */
  boolean await(Duration timeout) throws InterruptedException {
    if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      return false;
    }
    logReader.join();
    return true;
  }

  /** Reads the results after Maelstrom has exited. Returns empty if Maelstrom wrote no results. */
  Optional<MaelstromResults> readResults() throws IOException {
    Optional<Path> directory = log.runDirectory();
    if (directory.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(MaelstromResults.read(directory.get().toAbsolutePath()));
  }
}
