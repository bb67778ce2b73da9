package dev.glomers.simulation.cause;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.FailedOperation;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * From the anomalies of a run to their causes. The checkers know only what clients saw; this looks
 * at the messages between. It says as a fact only what it saw, and asks about the rest.
 *
 * <pre>{@code
 * Transcript transcript = new Transcript();
 * Run run = simulation.run(seed, transcript);
 * List<Cause> causes = Causes.of(run, transcript, part.limit());
 * }</pre>
 */
public final class Causes {

  /** After one of these, other anomalies are likely to be its consequences. */
  private static final Set<String> OF_THE_PROTOCOL =
      Set.of(
          "ended",
          "not-a-message",
          "ignored-text",
          "closed-stdout",
          "deaf",
          "malformed-reply",
          "no-init",
          "no-set-up");

  private static final List<String> OF_ANSWERS =
      List.of("late-answer", "never-ok", "availability", "unanswered");

  /** A reply that is garbled in these ways also seems to lack values. */
  private static final Set<String> GARBLED = Set.of("phantom", "int-nonmonotonic-poll");

  /** So many messages for each operation, and in all, drown nodes of any design. */
  private static final int FLOOD = 1000;

  private static final int LEAST_FLOOD = 10_000;

  private final Run run;
  private final Transcript transcript;
  private final History history;

  private Causes(Run run, Transcript transcript) {
    this.run = run;
    this.transcript = transcript;
    history = run.history().orElseGet(History::new);
  }

  /**
   * The causes, the one to mend first at the head; empty if the run is valid and within the limit.
   *
   * @param run with its history
   */
  public static List<Cause> of(Run run, Transcript transcript, Figures limit) {
    Causes causes = new Causes(run, transcript);
    return run.valid() ? causes.ofFigures(limit) : causes.ofAnomalies();
  }

  /** Whether a line or two show all of it, so that a smaller run would show no more. */
  public static boolean isPlain(Cause cause) {
    return OF_THE_PROTOCOL.contains(cause.kind())
        || List.of("never-ok", "wrong-echo", "overload", "cost", Clue.SLOWEST)
            .contains(cause.kind());
  }

  private List<Cause> ofFigures(Figures limit) {
    List<Cause> causes = new ArrayList<>();
    Optional<Clue> slowest = clues(Clue.SLOWEST).findFirst();
    if (exceeds(limit, Figure.MSGS_PER_OP)) {
      causes.add(cost());
    }
    if (exceeds(limit, Figure.LATENCY_MEDIAN) || exceeds(limit, Figure.LATENCY_MAX)) {
      slowest.ifPresent(clue -> causes.add(Costs.time(clue, transcript)));
    }
    return causes;
  }

  private boolean exceeds(Figures limit, Figure figure) {
    return run.measured().find(figure).orElse(0.0) >= limit.find(figure).orElse(Double.MAX_VALUE);
  }

  private Cause cost() {
    Optional<Clue> first =
        history.operations().stream()
            .filter(each -> each.name().equals("broadcast"))
            .findFirst()
            .flatMap(
                add ->
                    Optional.ofNullable((Integer) ((JepsenForm) add.request()).invoked())
                        .map(value -> new Clue("cost", add, add, value)));
    return Costs.messages(run, transcript, first);
  }

  private List<Cause> ofAnomalies() {
    Anomaly head = run.anomalies().get(0);

    for (Anomaly anomaly : run.anomalies()) {
      if (OF_THE_PROTOCOL.contains(anomaly.kind())) {
        return List.of(ofProtocol(anomaly));
      }
    }
    if (run.serverMessagesPerOperation() > FLOOD
        && run.serverMessages() > LEAST_FLOOD
        && transcript.betweenServers().noneMatch(Letter::isToStore)) {
      return List.of(cost());
    }
    // One mistake shows as many kinds: tell one of the answers and one of the data.
    Optional<Anomaly> ofAnswers =
        run.anomalies().stream()
            .filter(each -> OF_ANSWERS.contains(each.kind()))
            .min(Comparator.comparingInt(each -> OF_ANSWERS.indexOf(each.kind())));
    List<Cause> causes = new ArrayList<>();
    ofAnswers.ifPresent(
        one ->
            causes.add(
                overload(one)
                    .or(() -> ofAnswers(one))
                    .orElseGet(() -> GeneralAdvice.explain(one))));
    // Of a node that is not heard, all data is missing.
    if (!head.kind().equals("late-answer")) {
      run.anomalies().stream()
          .filter(each -> !OF_ANSWERS.contains(each.kind()))
          .min(Comparator.comparing(each -> !GARBLED.contains(each.kind())))
          .ifPresent(one -> causes.add(ofData(one).orElseGet(() -> GeneralAdvice.explain(one))));
    }
    return causes;
  }

  private Optional<Cause> overload(Anomaly anomaly) {
    boolean timedOut =
        anomaly.kind().equals("late-answer")
            || (anomaly.evidence() instanceof FailedOperation failed
                && failed.operation().failedWith(ErrorCode.TIMEOUT));
    return run.skippedChecks().stream()
        .filter(
            check ->
                timedOut
                    && check instanceof SkippedCheck.MachineOverloaded overload
                    && overload.maxDelayMillis() >= 1000)
        .map(SkippedCheck::description)
        .findFirst()
        .map(
            words ->
                new Cause(
                    "overload",
                    "Answers came too late, but this machine itself was more than a second late at"
                        + " times.",
                    "Is it busy with something else, or do the nodes send more than it can carry?",
                    List.of(words)));
  }

  private Cause ofProtocol(Anomaly anomaly) {
    Optional<Cause> ofReply =
        anomaly.kind().startsWith("no-")
            ? new Replies(anomaly.kind(), transcript).explain(Optional.empty())
            : Optional.empty();
    return ofReply.orElseGet(() -> GeneralAdvice.explain(anomaly));
  }

  private Optional<Cause> ofAnswers(Anomaly anomaly) {
    List<Operation> failed =
        history.operations().stream().filter(each -> !each.isOk() && !each.isCrash()).toList();
    boolean late = anomaly.kind().equals("late-answer");
    Optional<Operation> named =
        failed.stream()
            .filter(
                each ->
                    late
                        ? each.failedWith(ErrorCode.TIMEOUT)
                            && anomaly.evidence() instanceof ProtocolViolation violation
                            && violation.node().equals(each.node())
                        : anomaly.evidence().operations().contains(each))
            .findFirst();
    if (named.isEmpty()
        || !transcript.isWhole()
        || (late && transcript.wasHalted(named.get().node()))) {
      return Optional.empty();
    }
    return new Replies(anomaly.kind(), transcript).explain(named.map(this::firstSilence));
  }

  /** A node that is stuck shows why where it stopped answering. */
  private Operation firstSilence(Operation failed) {
    Operation first = failed;
    if (failed.failedWith(ErrorCode.TIMEOUT) && !transcript.wasHalted(failed.node())) {
      for (int i = history.operations().indexOf(failed) - 1; i >= 0; i--) {
        Operation before = history.operations().get(i);
        if (before.node().equals(failed.node()) && !before.isCrash()) {
          if (!before.failedWith(ErrorCode.TIMEOUT)) {
            break;
          }
          first = before;
        }
      }
    }
    return first;
  }

  private Stream<Clue> clues(String kind) {
    return history.clues().stream().filter(clue -> clue.kind().equals(kind));
  }

  private Optional<Cause> ofData(Anomaly anomaly) {
    return clues(anomaly.kind())
        .findFirst()
        .filter(any -> transcript.isWhole())
        .map(clue -> of(clue, anomaly));
  }

  private Cause of(Clue clue, Anomaly anomaly) {
    if (run.figures().containsKey("sum")) {
      return new Sums(clue, transcript).explain();
    }
    StoreUse stores = new StoreUse(clue.kind(), transcript);
    Optional<Cause> ofStore = stores.overwrite().or(stores::ignoredRefusal);
    // A transaction may replace a register that it has not seen.
    boolean register = clue.first().name().equals("txn") && !clue.kind().equals("lost-append");
    if (ofStore.isPresent() && !register) {
      return ofStore.get();
    } else if (clue.kind().equals("duplicate") || clue.kind().equals("inconsistent-offsets")) {
      return givenTwice(clue);
    }
    Journey journey = new Journey(clue, transcript);
    if (clue.kind().equals("diverged")) {
      return diverged(clue, journey);
    } else if (clue.key() == Clue.NO_KEY) {
      return journey.fault().orElseGet(journey::end);
    }
    // Where all must agree at once, sending again is no remedy.
    boolean eventual =
        !clue.kind().startsWith("nonlinearizable") && !clue.kind().equals("lost-append");
    return journey
        .fault()
        .filter(any -> eventual)
        .or(() -> stores.staleRead(clue.second()))
        .orElseGet(() -> GeneralAdvice.explain(anomaly).shownBy(journey.events()));
  }

  /** Each of two nodes lacks the other's value. */
  private Cause diverged(Clue clue, Journey there) {
    Optional<Journey> back =
        clues(clue.kind())
            .skip(1)
            .findFirst()
            .filter(other -> other.key() == clue.key())
            .map(other -> new Journey(other, transcript));
    Journey stopped = there.hasArrived() ? back.orElse(there) : there;
    if (back.isEmpty() || !stopped.hasArrived()) {
      return stopped.fault().or(() -> back.flatMap(Journey::fault)).orElseGet(stopped::end);
    }
    return new Cause(
        clue.kind(),
        "Two nodes both got two writes of key %d, and each kept another one.".formatted(clue.key()),
        "Writes arrive in different orders: all nodes must choose the winner by the same rule, not"
            + " by which came last.",
        Stream.concat(there.events().stream(), back.get().events().stream()).toList());
  }

  private Cause givenTwice(Clue clue) {
    boolean ordered = clue.first().invocation() < clue.second().invocation();
    Operation one = ordered ? clue.first() : clue.second();
    Operation other = ordered ? clue.second() : clue.first();
    boolean id = clue.key() == Clue.NO_KEY;
    String thing = id ? "the same id" : "offset " + clue.value() + " of key " + clue.key();
    List<String> both = List.of(one.toString(), other.toString());
    if (!one.node().equals(other.node())) {
      return new Cause(
          clue.kind(),
          "%s and %s both gave out %s.".formatted(one.node(), other.node(), thing),
          id
              ? "Counters, clocks and seeds can be equal on two nodes. What does each node have,"
                  + " after init, that no other has?"
              : "Nodes cannot each count for themselves: they must agree on who gives out an"
                  + " offset.",
          both);
    }
    String twice = one.node() + " gave out " + thing + " twice";
    return transcript
        .kill(one.node(), one.invokedAtNanos(), other.invokedAtNanos())
        .map(
            nanos ->
                new Cause(
                    clue.kind(),
                    twice
                        + ": it was killed in between, at "
                        + Words.time(nanos)
                        + ", and forgot the first.",
                    id
                        ? "A counter starts anew after a kill: add something that differs for each"
                            + " start."
                        : Journey.PERSIST,
                    both))
        .orElse(
            new Cause(
                clue.kind(),
                twice + ".",
                "Can two handlers take the same number at once, or does it come from a coarse clock"
                    + " or too few random bits?",
                both));
  }
}
