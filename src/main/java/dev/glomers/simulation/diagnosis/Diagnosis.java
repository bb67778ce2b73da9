package dev.glomers.simulation.diagnosis;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.diagnosis.counter.CounterRules;
import dev.glomers.simulation.diagnosis.delivery.DestinationRule;
import dev.glomers.simulation.diagnosis.delivery.LatencyRule;
import dev.glomers.simulation.diagnosis.delivery.TrafficRules;
import dev.glomers.simulation.diagnosis.failure.BlockedThreadRules;
import dev.glomers.simulation.diagnosis.failure.FailedCallRules;
import dev.glomers.simulation.diagnosis.failure.HaltedWorkRules;
import dev.glomers.simulation.diagnosis.failure.ProtocolRules;
import dev.glomers.simulation.diagnosis.ids.IdRules;
import dev.glomers.simulation.diagnosis.kafka.LogRules;
import dev.glomers.simulation.diagnosis.linkv.RegisterRules;
import dev.glomers.simulation.diagnosis.linkv.RequestRoutes;
import dev.glomers.simulation.diagnosis.set.SetRules;
import dev.glomers.simulation.diagnosis.transaction.TransactionRules;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * <p>One mistake usually produces many anomalies of several kinds, so only the roots are explained.
 * The first of these steps that applies gives the result:
 *
 * <ol>
 *   <li>If a node broke the protocol, everything after that may be a consequence.
 *   <li>If the nodes flooded the network, everything else may be a consequence of the flood.
 *   <li>Otherwise the diagnosis explains the failed operations and the wrong data. Data that is
 *       merely missing counts as a consequence of operations that failed earlier.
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

  /** Kinds of anomalies that a node also causes by being stuck or by failing operations. */
  private static final Set<String> MISSING_DATA_KINDS =
      Set.of(
          "lost",
          "missing",
          "lost-add",
          "diverged",
          "lost-write",
          "unseen",
          "unreached",
          "lost-commit",
          "lost-append");

  /** Kinds of causes, apart from protocol violations, that a smaller run would not make clearer. */
  private static final Set<String> SELF_EVIDENT_KINDS =
      Set.of("never-ok", "wrong-echo", Cause.TOO_MANY_MESSAGES, Clue.SLOWEST);

  /** A finding, and the kind of anomaly that it explains. */
  private record Explanation(String kind, Finding finding) {
    Cause toCause() {
      return finding.toCause(kind);
    }
  }

  private final Run run;
  private final RunRecord record;

  private Diagnosis(Run run, Transcript transcript) {
    this.run = run;
    this.record = new RunRecord(run, transcript);
  }

  /**
   * Returns the causes in the order in which the user should fix them. The list is empty if the run
   * is valid and within the limits.
   *
   * @param run a run that has kept its history
   * @param transcript the messages of that run
   */
  public static List<Cause> findCauses(Run run, Transcript transcript, Figures limits) {
    boolean tooManyMessages = exceeds(run, limits, Figure.MSGS_PER_OP);
    boolean tooSlow =
        exceeds(run, limits, Figure.LATENCY_MEDIAN) || exceeds(run, limits, Figure.LATENCY_MAX);
    if (run.valid() && !tooManyMessages && !tooSlow) {
      return List.of();
    }
    Diagnosis diagnosis = new Diagnosis(run, transcript);
    List<Explanation> explanations =
        run.valid()
            ? diagnosis.explainExceededLimits(tooManyMessages, tooSlow)
            : diagnosis.explainAnomalies();
    return explanations.stream().map(Explanation::toCause).toList();
  }

  /** Returns whether a line or two show the whole cause, so that shrinking would add nothing. */
  public static boolean isSelfEvident(Cause cause) {
    return PROTOCOL_KINDS.contains(cause.kind()) || SELF_EVIDENT_KINDS.contains(cause.kind());
  }

  private static boolean exceeds(Run run, Figures limits, Figure figure) {
    return run.measured().find(figure).orElse(0.0) >= limits.find(figure).orElse(Double.MAX_VALUE);
  }

  private List<Explanation> explainExceededLimits(boolean tooManyMessages, boolean tooSlow) {
    List<Explanation> explanations = new ArrayList<>();
    if (tooManyMessages) {
      Finding finding = new TrafficRules(record).explainMessageCount();
      explanations.add(new Explanation(Cause.TOO_MANY_MESSAGES, finding));
    }
    List<Clue> slowest = record.clues(Clue.SLOWEST);
    if (tooSlow && !slowest.isEmpty()) {
      explanations.add(new Explanation(Clue.SLOWEST, LatencyRule.explain(slowest.get(0), record)));
    }
    return explanations;
  }

  private List<Explanation> explainAnomalies() {
    for (Anomaly anomaly : run.anomalies()) {
      if (PROTOCOL_KINDS.contains(anomaly.kind())) {
        return explainProtocolViolation(anomaly);
      }
    }
    List<Anomaly> failures =
        run.anomalies().stream()
            .filter(anomaly -> AVAILABILITY_KINDS.contains(anomaly.kind()))
            .sorted(Comparator.comparingInt(anomaly -> AVAILABILITY_KINDS.indexOf(anomaly.kind())))
            .toList();
    List<Anomaly> wrongData = firstWrongDataOfEachKind();
    boolean mayBeOverload =
        !failures.isEmpty()
            || wrongData.stream().allMatch(anomaly -> MISSING_DATA_KINDS.contains(anomaly.kind()));
    Optional<Finding> flood =
        mayBeOverload ? new TrafficRules(record).findFlood() : Optional.empty();
    if (flood.isPresent()) {
      return List.of(new Explanation(Cause.TOO_MANY_MESSAGES, flood.get()));
    }
    if (failures.isEmpty()) {
      List<Explanation> explanations = new ArrayList<>(explainWrongData(wrongData));
      Explanation first = explanations.get(0);
      explanations.set(
          0, new Explanation(first.kind(), new HaltedWorkRules(record).complete(first.finding())));
      findHiddenDeadlock().ifPresent(explanations::add);
      return explanations;
    }

    List<Explanation> explanations = new ArrayList<>();
    Finding failure = new FailedCallRules(record).explain(failures);
    explanations.add(new Explanation(failures.get(0).kind(), failure));
    explainWrongData(
            wrongData.stream()
                .filter(anomaly -> !MISSING_DATA_KINDS.contains(anomaly.kind()))
                .toList())
        .stream()
        .filter(explanation -> explanation.finding().isProven())
        .filter(explanation -> !failure.claim().endsWith(explanation.finding().claim()))
        .limit(1)
        .forEach(explanations::add);
    explanations.sort(
        Comparator.comparing((Explanation explanation) -> !explanation.finding().isProven())
            .thenComparingLong(explanation -> explanation.finding().lastEventNanos()));
    return explanations;
  }

  /** Finds blocked handlers whose clients had not timed out yet when the run ended early. */
  private Optional<Explanation> findHiddenDeadlock() {
    if (run.endedEarlyAt().isEmpty()) {
      return Optional.empty();
    }
    return Finding.firstAmong(
            List.copyOf(record.nodes()),
            node -> new BlockedThreadRules(record, node).findDeadlock())
        .map(finding -> new Explanation("unanswered", finding));
  }

  /** Explains a violation, and before it any reply that had already failed to reach its client. */
  private List<Explanation> explainProtocolViolation(Anomaly anomaly) {
    FailedCallRules rules = new FailedCallRules(record);
    if (anomaly.kind().equals("no-init") || anomaly.kind().equals("no-set-up")) {
      Finding finding =
          rules.explainFailedSetUp().orElseGet(() -> ProtocolRules.explain(anomaly, record));
      return List.of(new Explanation(anomaly.kind(), finding));
    }
    Explanation violation = new Explanation(anomaly.kind(), ProtocolRules.explain(anomaly, record));
    return rules
        .findMisaddressedReply()
        .map(earlier -> List.of(new Explanation(anomaly.kind(), earlier), violation))
        .orElse(List.of(violation));
  }

  /**
   * Returns one anomaly of each kind that is about wrong data, those that Maelstrom finds first.
   */
  private List<Anomaly> firstWrongDataOfEachKind() {
    Map<String, Anomaly> firstByKind = new LinkedHashMap<>();
    run.anomalies().stream()
        .filter(anomaly -> !AVAILABILITY_KINDS.contains(anomaly.kind()))
        .sorted(Comparator.comparing(Anomaly::beyondMaelstrom))
        .forEachOrdered(anomaly -> firstByKind.putIfAbsent(anomaly.kind(), anomaly));
    return List.copyOf(firstByKind.values());
  }

  /**
   * Returns the first proven mistake. The first anomaly is described instead if there is none, and
   * in addition if Maelstrom would find that anomaly but not the explained one.
   */
  private List<Explanation> explainWrongData(List<Anomaly> anomalies) {
    if (anomalies.isEmpty()) {
      return List.of();
    }
    Anomaly first = anomalies.get(0);
    DataRules rules = rulesForWorkload();
    for (Anomaly anomaly : anomalies) {
      Optional<Finding> finding =
          Finding.first(
              () -> findWrongDestinations(anomaly),
              () -> rules.findMistake(anomaly),
              () -> Symptoms.findSelfEvidentMistake(anomaly));
      if (finding.isPresent()) {
        Explanation proven = new Explanation(anomaly.kind(), finding.get());
        return anomaly.beyondMaelstrom() == first.beyondMaelstrom()
            ? List.of(proven)
            : List.of(new Explanation(first.kind(), rules.describe(first)), proven);
      }
    }
    return List.of(new Explanation(first.kind(), rules.describe(first)));
  }

  private Optional<Finding> findWrongDestinations(Anomaly anomaly) {
    return MISSING_DATA_KINDS.contains(anomaly.kind())
        ? new DestinationRule(record).find()
        : Optional.empty();
  }

  /** Recognizes the workload by the clients' requests. */
  private DataRules rulesForWorkload() {
    if (record.transcript().isComplete()) {
      for (ClientCall call : record.clientCalls()) {
        DataRules rules =
            switch (call.type()) {
              case "generate" -> new IdRules(record);
              case "broadcast" -> new SetRules(record);
              case "add" ->
                  call.body().get("delta").isMissing()
                      ? new SetRules(record)
                      : new CounterRules(record);
              case "send" -> new LogRules(record);
              case "txn" -> new TransactionRules(record);
              case "write", "cas" -> new RegisterRules(record, new RequestRoutes(record));
              default -> null;
            };
        if (rules != null) {
          return rules;
        }
      }
    }
    return anomaly -> Optional.empty();
  }
}
