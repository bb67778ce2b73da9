package dev.glomers.session.maelstrom;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the output of {@code maelstrom test} states about its latest test: the phase, the
 * number of partitions, and the directory of the results. This class is thread-safe.
 *
 * <p>Only the output identifies that directory. The link {@code store/latest} does not, because
 * every tester that shares the store moves the link.
 */
final class MaelstromLog {
  /** The number of final lines that explain a test that has neither results nor a crash report. */
  private static final int MAX_LAST_LINES = 12;

  private static final Pattern STACK_FRAME =
      Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ (more|common frames omitted))");

  /**
   * Matches the line that reports the results file, and captures the workload and the time in its
   * path. The beginning of the path is useless if Maelstrom runs in a container, or if its locale
   * cannot print the name of the working directory.
   */
  private static final Pattern WROTE_RESULTS =
      Pattern.compile("jepsen\\.store\\W+Wrote .*/([\\w.-]+/[\\w.+-]+)/results\\.edn$");

  /** The phases of a Maelstrom test, in chronological order. */
  enum Phase {
    STARTING("Running test:"),
    RUNNING("Relative time begins now"),
    RECOVERING("Waiting for recovery..."),
    ANALYZING("Run complete, writing"),
    CRASHED("Jepsen broke. Here's why:");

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

  private final Queue<String> lastLines = new ArrayDeque<>();
  private Phase phase = Phase.STARTING;
  private int partitions;
  private @Nullable Path runDirectory;

  MaelstromLog() {}

  /** Takes note of the next line of the output. */
  synchronized void add(String line) {
    if (!STACK_FRAME.matcher(line).matches()) {
      lastLines.add(line);
    }
    if (lastLines.size() > MAX_LAST_LINES && phase != Phase.CRASHED) {
      lastLines.remove();
    }
    for (Phase next : Phase.values()) {
      if (line.endsWith(next.logLineSuffix)) {
        enter(next);
      }
    }
    // Maelstrom logs a partition as a map from node names to the peers that they cannot reach. The
    // opening quote of a node name excludes an empty map, which is a partition that separates no
    // nodes.
    if (line.contains(":nemesis") && line.contains("[:isolated {\"")) {
      partitions++;
    }
    Matcher results = WROTE_RESULTS.matcher(line);
    if (results.find()) {
      runDirectory = Path.of("store", results.group(1));
    }
  }

  private void enter(Phase next) {
    phase = next;
    if (next == Phase.STARTING) {
      // With --test-count, this test may crash after an earlier test has written valid results.
      partitions = 0;
      runDirectory = null;
    } else if (next == Phase.CRASHED) {
      lastLines.clear(); // The report that follows is complete by itself.
    }
  }

  synchronized Phase phase() {
    return phase;
  }

  synchronized int partitions() {
    return partitions;
  }

  /**
   * Returns the test's directory, relative to the working directory, or empty if Maelstrom has not
   * written the test's results.
   */
  synchronized Optional<Path> runDirectory() {
    return Optional.ofNullable(runDirectory);
  }

  /** Returns the report of a crash, or else the end of the output. Neither has stack frames. */
  synchronized List<String> lastLines() {
    return List.copyOf(lastLines);
  }
}
