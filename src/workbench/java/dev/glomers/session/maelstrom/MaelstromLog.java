package dev.glomers.session.maelstrom;

import dev.glomers.simulation.fault.FaultEffects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the output of {@code maelstrom test} states about its latest test: the phase, the
 * faults, the silenced nodes, and the directory of the results. This class is thread-safe.
 *
 * <p>Only the output identifies that directory. The link {@code store/latest} does not, because
 * every tester that shares the store moves the link.
 */
final class MaelstromLog {
  /** The number of final lines that explain a test that has neither results nor a crash report. */
  private static final int MAX_LAST_LINES = 12;

  private static final Pattern STACK_FRAME =
      Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ (more|common frames omitted))");

  /** Matches the line that Maelstrom logs before it kills a node. */
  private static final Pattern TEARDOWN = Pattern.compile("maelstrom\\.db\\W+Tearing down ");

  /**
   * Matches the error for a message whose receiver has a name but does not exist. Correct nodes
   * cause this error too, after a client's timeout, so it would mislead. The error for a wrong name
   * looks the same, and is therefore not shown either.
   */
  private static final Pattern ABSENT_RECEIVER = Pattern.compile("Invalid dest .*:dest \"\\w");

  /**
   * Matches the line that reports the results file, and captures the workload and the time in its
   * path. The beginning of the path is useless if Maelstrom runs in a container, or if its locale
   * cannot print the name of the working directory.
   */
  private static final Pattern WROTE_RESULTS =
      Pattern.compile("jepsen\\.store\\W+Wrote .*/([\\w.-]+/[\\w.+-]+)/results\\.edn$");

  /** Matches the line for the invocation or the completion of a client's operation. */
  private static final Pattern OPERATION = Pattern.compile("jepsen\\.util\\W+\\d+\\s+:");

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

  private final List<String> lastLines = new ArrayList<>();

  /** The first warning about a node's output that may explain a crash. */
  private final List<String> warning = new ArrayList<>();

  private boolean isInWarning;
  private boolean isTearingDown;
  private Phase phase = Phase.STARTING;
  private InjectedFaults faults = new InjectedFaults();
  private SilencedNodes silencedNodes = new SilencedNodes();
  private List<String> silencesAtLastOperation = List.of();
  private @Nullable Path runDirectory;

  /** Takes note of the next line of the output. */
  synchronized void add(String line) {
    if (phase == Phase.CRASHED || !STACK_FRAME.matcher(line).matches()) {
      lastLines.add(line);
    }
    if (lastLines.size() > MAX_LAST_LINES && phase != Phase.CRASHED) {
      lastLines.remove(0);
    }
    for (Phase next : Phase.values()) {
      if (line.endsWith(next.logLineSuffix)) {
        enter(next);
      }
    }
    collectWarning(line);
    faults.add(line);
    if (phase.compareTo(Phase.ANALYZING) < 0 && !isTearingDown) {
      silencedNodes.add(line);
    }
    if (OPERATION.matcher(line).find()) {
      silencesAtLastOperation = silencedNodes.describe();
    }
    Matcher results = WROTE_RESULTS.matcher(line);
    if (results.find()) {
      runDirectory = Path.of("store", results.group(1));
    }
  }

  /**
   * Collects the lines of a warning, up to its stack trace. A warning during the teardown does not
   * count, because Maelstrom may have killed the node in the middle of a line.
   */
  private void collectWarning(String line) {
    isTearingDown |= TEARDOWN.matcher(line).find();
    isInWarning |= warning.isEmpty() && SilencedNodes.STDOUT_WARNING.matcher(line).find();
    isInWarning &= !STACK_FRAME.matcher(line).matches() && !isTearingDown;
    if (isInWarning && ABSENT_RECEIVER.matcher(line).find()) {
      warning.clear();
      isInWarning = false;
    } else if (isInWarning) {
      warning.add(line);
    }
  }

  private void enter(Phase next) {
    phase = next;
    if (next == Phase.STARTING) {
      // With --test-count, this test may crash after an earlier test has written valid results.
      faults = new InjectedFaults();
      silencedNodes = new SilencedNodes();
      silencesAtLastOperation = List.of();
      runDirectory = null;
      warning.clear();
      isTearingDown = false;
    } else if (next == Phase.CRASHED) {
      lastLines.clear();
      lastLines.addAll(warning); // The report that follows does not repeat the warning.
    }
  }

  synchronized Phase phase() {
    return phase;
  }

  /** Returns what the faults did, given the test's results. It is empty if there were no faults. */
  synchronized FaultEffects faultEffects(MaelstromResults results) {
    return faults.effects(
        results.serverMessageCount("send-count"), results.serverMessageCount("recv-count"));
  }

  /** If the test ran to its end, a silence after the last operation did no harm, and is omitted. */
  synchronized List<String> describeSilencedNodes() {
    return phase == Phase.ANALYZING ? silencesAtLastOperation : silencedNodes.describe();
  }

  /**
   * Returns the test's directory, relative to the working directory, or empty if Maelstrom has not
   * written the test's results.
   */
  synchronized Optional<Path> runDirectory() {
    return Optional.ofNullable(runDirectory);
  }

  /**
   * Returns the report of a crash, or else the end of the output, without Maelstrom's stack frames.
   * The report begins with the {@link #warning}, which may be empty.
   */
  synchronized List<String> lastLines() {
    List<String> lines = new ArrayList<>(lastLines);
    // Maelstrom quotes a crashed node's output, with the node's frames, before it names the logs.
    int endOfQuote =
        lines.stream().map(line -> line.startsWith("Full STDERR")).toList().indexOf(true);
    lines.subList(endOfQuote + 1, lines.size()).removeIf(STACK_FRAME.asMatchPredicate());
    return lines;
  }
}
