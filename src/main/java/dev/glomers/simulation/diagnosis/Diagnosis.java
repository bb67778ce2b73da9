package dev.glomers.simulation.diagnosis;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains why a run is invalid or exceeds a limit.
 *
 * <pre>{@code
 * Transcript transcript = new Transcript();
 * Run run = simulation.run(seed, transcript);
 * List<Cause> causes = Diagnosis.findCauses(run, transcript, part.limit());
 * }</pre>
 *
 * <p>One mistake usually produces many anomalies of several kinds, so only the likely roots are
 * explained. The first of these steps that applies gives the result:
 *
 * <ol>
 *   <li>If a node broke the protocol, everything else may be a consequence of that.
 *   <li>If the nodes flooded the network, everything else may be a consequence of the flood.
 *   <li>Otherwise at most two anomalies are explained: one about failed operations, and one about
 *       wrong data.
 * </ol>
 */
public final class Diagnosis {
  /** Kinds of anomalies in which a node broke the protocol, except by a late reply. */
  private static final Set<String> PROTOCOL_KINDS =
      Set.of(
          "blocked",
          "not-a-reply",
          "ended",
          "not-a-message",
          "ignored-text",
          "closed-stdout",
          "deaf",
          "malformed-reply",
          "no-init",
          "no-set-up");

  /** Kinds of anomalies that are about failed operations, the most specific first. */
  private static final List<String> AVAILABILITY_KINDS =
      List.of("late-answer", "never-ok", "availability", "unanswered");

  /**
   * Kinds of anomalies that indicate a garbled reply. They are explained first, because a garbled
   * reply also seems to lack values.
   */
  private static final Set<String> GARBLED_REPLY_KINDS = Set.of("phantom", "int-nonmonotonic-poll");

  /** Kinds of causes, apart from protocol violations, that a smaller run would not make clearer. */
  private static final Set<String> SELF_EVIDENT_KINDS =
      Set.of("never-ok", "wrong-echo", Cause.OVERLOAD, Cause.TOO_MANY_MESSAGES, Clue.SLOWEST);

  /**
   * A run counts as a flood only if its messages between servers exceed both this number for each
   * operation and {@link #FLOOD_MESSAGES} in total.
   */
  private static final int FLOOD_MESSAGES_PER_OPERATION = 1000;

  private static final int FLOOD_MESSAGES = 10_000;

  private final Run run;
  private final History history;
  private final Transcript transcript;

  private Diagnosis(Run run, Transcript transcript) {
    this.run = run;
    this.history = run.history().orElseGet(History::new);
    this.transcript = transcript;
  }

  /**
   * Returns the causes in the order in which the user should fix them. The list is empty if the run
   * is valid and within the limits.
   *
   * @param run a run that has kept its history
   * @param transcript the messages of that run
   */
  public static List<Cause> findCauses(Run run, Transcript transcript, Figures limits) {
    Diagnosis causes = new Diagnosis(run, transcript);
    return run.valid() ? causes.explainExceededLimits(limits) : causes.explainAnomalies();
  }

  /** Returns whether a line or two show the whole cause, so that shrinking would add nothing. */
  public static boolean isSelfEvident(Cause cause) {
    return PROTOCOL_KINDS.contains(cause.kind()) || SELF_EVIDENT_KINDS.contains(cause.kind());
  }

  private List<Cause> explainExceededLimits(Figures limits) {
    boolean tooManyMessages = exceeds(limits, Figure.MSGS_PER_OP);
    boolean tooSlow = exceeds(limits, Figure.LATENCY_MEDIAN) || exceeds(limits, Figure.LATENCY_MAX);
    if (!tooManyMessages && !tooSlow) {
      return List.of();
    }
    transcript.linkReplies();
    LimitRules rules = new LimitRules(run, history, transcript);
    List<Cause> causes = new ArrayList<>();
    if (tooManyMessages) {
      causes.add(rules.explainMessageCount());
    }
    if (tooSlow) {
      history.clues().stream()
          .filter(clue -> clue.kind().equals(Clue.SLOWEST))
          .findFirst()
          .ifPresent(slowest -> causes.add(rules.explainLatency(slowest)));
    }
    return List.copyOf(causes);
  }

  private boolean exceeds(Figures limits, Figure figure) {
    return run.measured().find(figure).orElse(0.0) >= limits.find(figure).orElse(Double.MAX_VALUE);
  }

  private List<Cause> explainAnomalies() {
    transcript.linkReplies();
    for (Anomaly anomaly : run.anomalies()) {
      if (PROTOCOL_KINDS.contains(anomaly.kind())) {
        return List.of(explainProtocolViolation(anomaly));
      }
    }
    if (isFlood()) {
      return List.of(new LimitRules(run, history, transcript).explainMessageCount());
    }

    List<Cause> causes = new ArrayList<>();
    run.anomalies().stream()
        .filter(anomaly -> AVAILABILITY_KINDS.contains(anomaly.kind()))
        .min(Comparator.comparingInt(anomaly -> AVAILABILITY_KINDS.indexOf(anomaly.kind())))
        .map(new AvailabilityRules(run, history, transcript)::explain)
        .ifPresent(causes::add);
    // A late reply silences its node, and that alone accounts for any missing data.
    if (!run.anomalies().get(0).kind().equals("late-answer")) {
      chooseConsistencyAnomaly()
          .map(new ConsistencyRules(run, history, transcript)::explain)
          .ifPresent(causes::add);
    }
    return List.copyOf(causes);
  }

  private Cause explainProtocolViolation(Anomaly anomaly) {
    boolean failedSetUp = anomaly.kind().equals("no-init") || anomaly.kind().equals("no-set-up");
    Optional<Cause> fromMessages =
        failedSetUp
            ? new ReplyRules(anomaly.kind(), transcript).explainFailedSetUp()
            : Optional.empty();
    return fromMessages.orElseGet(() -> GeneralAdvice.explain(anomaly));
  }

  /**
   * Returns whether the nodes sent each other more messages than any design can handle. Floods that
   * involve a store are left to {@link ReplyRules}, which recognizes endless retries.
   */
  private boolean isFlood() {
    return run.serverMessagesPerOperation() > FLOOD_MESSAGES_PER_OPERATION
        && run.serverMessages() > FLOOD_MESSAGES
        && transcript.messagesBetweenServers().noneMatch(TracedMessage::isToStore);
  }

  private Optional<Anomaly> chooseConsistencyAnomaly() {
    List<Anomaly> candidates =
        run.anomalies().stream()
            .filter(anomaly -> !AVAILABILITY_KINDS.contains(anomaly.kind()))
            .toList();
    return candidates.stream()
        .filter(anomaly -> GARBLED_REPLY_KINDS.contains(anomaly.kind()))
        .findFirst()
        .or(() -> candidates.stream().findFirst());
  }
}
