package dev.glomers.session;

import dev.glomers.history.Anomaly;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.io.EOFException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records how a program reacts to the only request of a run: its replies, the errors on its stderr,
 * its exit, and its activity, which consists of its log and its messages to peers and stores.
 */
final class Reaction implements Trace {
  private static final Pattern NOT_SUPPORTED =
      Pattern.compile("\"code\"\\s*:\\s*" + ErrorCode.NOT_SUPPORTED.code() + "\\b");

  /** Matches a log line about an error that the program has handled. */
  private static final Pattern LOGGED_ERROR =
      Pattern.compile("(?i)error|exception|fail|unknown|unhandled|unsupported|no handler");

  /** Matches the similar name that Python and Ruby suggest in place of a missing method. */
  private static final Pattern SUGGESTION = Pattern.compile("Did you mean.*");

  /**
   * Matches a source line, such as {@code main.rs:12}, or a word that is no hexadecimal number.
   * Times, addresses and the numbers of threads differ between runs, and do not match.
   */
  private static final Pattern STABLE_WORD =
      Pattern.compile("[.][a-z]+:\\d+|\\b(?![a-f]+\\b)[a-z_]+\\b");

  private final List<String> replies = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final Set<String> activityWords = new HashSet<>();
  private boolean hasStarted;
  private boolean hasExited;

  @Override
  public void phase(long timeNanos, String name) {
    hasStarted = true;
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (hasStarted && Packet.isClient(packet.dest())) {
      replies.add(packet.body());
    } else if (Packet.isNode(packet.src())) {
      addActivity(Packet.isNode(packet.dest()) ? "peer" : packet.dest(), packet.body());
    }
  }

  private void addActivity(String receiver, String text) {
    STABLE_WORD
        .matcher(normalize(text))
        .results()
        .forEach(word -> activityWords.add(receiver + " " + word.group()));
  }

  @Override
  public void raised(long timeNanos, String node, String error, List<String> frames) {
    errors.add(error);
    errors.addAll(frames);
  }

  @Override
  public void logged(long timeNanos, String node, String line) {
    addActivity("log", line);
    if (LOGGED_ERROR.matcher(line).find()) {
      errors.add(line);
    }
  }

  @Override
  public void keptStderr(long timeNanos, String node, String line) {
    logged(timeNanos, node, line);
  }

  /**
   * Records how the run has ended.
   *
   * @throws EOFException if the program has exited with status 0 before any message or log line
   */
  void finish(Run run) throws EOFException {
    for (Anomaly anomaly : run.anomalies()) {
      if (anomaly.evidence() instanceof ProtocolViolation.Exited exit) {
        boolean wasQuiet = activityWords.isEmpty() && exit.stderr().headline().isEmpty();
        if (wasQuiet && exit.exitStatus() == 0) {
          throw new EOFException(exit.summary());
        }
        hasExited = true;
        // Timing decides which errors a run still reports before an exit ends it.
        errors.clear();
        errors.add(exit.summary());
        if (exit.stderr().isError()) {
          errors.addAll(exit.details());
        }
        return;
      } else if (anomaly.evidence() instanceof ProtocolViolation violation) {
        errors.add(violation.summary());
        errors.addAll(violation.details());
      }
    }
  }

  /** Returns whether all nodes have replied to {@code init}, so that the request was sent. */
  boolean hasStarted() {
    return hasStarted;
  }

  /** Returns whether the program has finished with the request, by a reply or by its exit. */
  boolean isComplete() {
    return hasExited || !replies.isEmpty();
  }

  boolean acknowledges(String requestType) {
    return replies.stream().anyMatch(reply -> reply.contains('"' + requestType + "_ok\""));
  }

  boolean saysNotSupported() {
    return replies.stream().anyMatch(NOT_SUPPORTED.asPredicate());
  }

  /**
   * Returns the words of the log and of all messages except the replies, each with its receiver.
   * All peers count as one receiver, because a node may choose among them at random. A program that
   * has exited has no such words, because its exit races with its timers.
   */
  Set<String> activityWords() {
    return new HashSet<>(hasExited ? Set.of() : activityWords);
  }

  /**
   * Returns the words by which two reactions are compared. They have no order, because a program
   * may print the fields of a request from a hash table.
   *
   * @param ignored matches the lowercase text to leave out, even within a word
   */
  Set<String> wordsWithout(Pattern ignored) {
    String text = String.join("\n", replies) + "\n" + String.join("\n", errors);
    return STABLE_WORD
        .matcher(ignored.matcher(normalize(text)).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }

  private static String normalize(String text) {
    return SUGGESTION.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
  }
}
