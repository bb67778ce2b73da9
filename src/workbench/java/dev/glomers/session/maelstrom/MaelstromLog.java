package dev.glomers.session.maelstrom;

import dev.glomers.output.terminal.Progress.Position;
import dev.glomers.simulation.fault.FaultEffects;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The facts that the output of {@code maelstrom test} states about its latest test: the phase, the
 * faults, the silenced nodes, and the directory of the results.
 *
 * <p>Only the output identifies that directory. The link {@code store/latest} does not, because
 * every tester that shares the store moves the link.
 */
final class MaelstromLog {
  /** The number of final lines that explain a test that has neither results nor a crash report. */
  private static final int MAX_LAST_LINES = 12;

  private static final Pattern MISSED_INIT =
      Pattern.compile("Expected node (\\S+) to respond to an init message");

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
  private enum Phase {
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
  }

  private final List<String> lastLines = new ArrayList<>();
  private final Set<String> nodesThatMissedInit = new TreeSet<>();
  private volatile Phase phase = Phase.STARTING;
  private volatile long phaseStartNanos;
  private InjectedFaults faults = new InjectedFaults();
  private SilencedNodes silencedNodes = new SilencedNodes();
  private Optional<String> silencesAtLastOperation = Optional.empty();
  private Optional<Path> runDirectory = Optional.empty();

  /** Takes note of the next line of the output. */
  void add(String line) {
    if (phase == Phase.CRASHED || !SilencedNodes.STACK_FRAME.matcher(line).matches()) {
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
    faults.add(line);
    MISSED_INIT.matcher(line).results().forEach(node -> nodesThatMissedInit.add(node.group(1)));
    if (phase.compareTo(Phase.ANALYZING) < 0) {
      silencedNodes.add(line);
    }
    if (OPERATION.matcher(line).find()) {
      silencesAtLastOperation = silencedNodes.describe();
    }
    Matcher results = WROTE_RESULTS.matcher(line);
    if (results.find()) {
      runDirectory = Optional.of(Path.of("store", results.group(1)));
    }
  }

  private void enter(Phase next) {
    phaseStartNanos = System.nanoTime();
    phase = next;
    if (next == Phase.STARTING) {
      // With --test-count, this test may crash after an earlier test has written valid results.
      faults = new InjectedFaults();
      silencedNodes = new SilencedNodes();
      silencesAtLastOperation = Optional.empty();
      runDirectory = Optional.empty();
      nodesThatMissedInit.clear();
    } else if (next == Phase.CRASHED) {
      lastLines.clear();
      nodesThatMissedInit.clear(); // A node that crashes misses init too; the report says which.
    }
  }

  /** Returns how far the test has come. Any thread may call this method. */
  Position position(long timeLimit) {
    long seconds = Duration.ofNanos(System.nanoTime() - phaseStartNanos).toSeconds();
    String text = phase.name().toLowerCase(Locale.ROOT);
    return phase == Phase.RUNNING ? Position.of(text, seconds, timeLimit) : Position.of(text);
  }

  /** Returns what the faults did, given the test's results. It is empty if there were no faults. */
  FaultEffects faultEffects(MaelstromResults results) {
    return faults.effects(
        results.serverMessageCount("send-count"), results.serverMessageCount("recv-count"));
  }

  /** Returns the nodes that answered {@code init} late or never. Only a first start is fatal. */
  List<String> nodesThatMissedInit() {
    return List.copyOf(nodesThatMissedInit);
  }

  /** If the test ran to its end, a silence after the last operation did no harm, and is omitted. */
  Optional<String> describeSilencedNodes() {
    return phase == Phase.ANALYZING ? silencesAtLastOperation : silencedNodes.describe();
  }

  /**
   * Returns the test's directory, relative to the working directory, or empty if Maelstrom has not
   * written the test's results.
   */
  Optional<Path> runDirectory() {
    return runDirectory;
  }

  /** Returns the report of a crash, or else the end of the output, without Maelstrom's frames. */
  List<String> lastLines() {
    List<String> lines = new ArrayList<>(lastLines);
    // Maelstrom quotes a crashed node's output, with the node's frames, before it names the logs.
    int endOfQuote =
        lines.stream().map(line -> line.startsWith("Full STDERR")).toList().indexOf(true);
    lines
        .subList(endOfQuote + 1, lines.size())
        .removeIf(SilencedNodes.STACK_FRAME.asMatchPredicate());
    return lines;
  }
}
