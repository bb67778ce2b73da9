package dev.glomers.simulation.diagnosis.ids;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.DataRules;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.ids.IdHistory.Collision;
import dev.glomers.simulation.workload.Anomaly;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Explains why two requests received the same id. This class explains a node that repeats its own
 * ids, and leaves the ids that two nodes share to {@link IdOverlapRules}.
 */
public final class IdRules implements DataRules {
  private final RunRecord record;
  private final IdHistory history;

  public IdRules(RunRecord record) {
    this.record = record;
    this.history = new IdHistory(record);
  }

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    if (history.collisions().isEmpty()) {
      return Optional.empty();
    }
    Collision first = history.collisions().get(0);
    Optional<Finding> general =
        Finding.first(this::findConstant, this::findSmallRange, () -> findStoreRace(first));
    if (general.isPresent()) {
      return general.map(first::explainedBy);
    }
    Optional<Finding> repeat = findRepeat();
    Optional<Finding> overlap = new IdOverlapRules(history).find();
    if (repeat.isEmpty() || overlap.isEmpty()) {
      return repeat.or(() -> overlap);
    }
    // The two mistakes are independent, so the ids collide until both are fixed.
    Finding primary = first.isAtOneNode() ? repeat.get() : overlap.get();
    Finding secondary = first.isAtOneNode() ? overlap.get() : repeat.get();
    return Optional.of(
        primary
            .and("There is a second problem. " + secondary.claim())
            .withRemedy(primary.remedy() + " " + secondary.remedy()));
  }

  private Optional<Finding> findRepeat() {
    List<Collision> repeats = history.repeatsAtOneNode();
    if (repeats.isEmpty()) {
      return Optional.empty();
    }
    Collision first = repeats.get(0);
    return Finding.first(
            this::findRounding,
            () -> findRestart(first),
            () -> findClientMsgId(repeats),
            () -> findCycle(first),
            () -> findCounterRace(repeats),
            () -> findClock(repeats))
        .map(first::explainedBy);
  }

  private Optional<Finding> findConstant() {
    List<ClientCall> calls = history.calls();
    long nodeAndIdPairs =
        calls.stream().map(call -> List.of(call.node(), IdHistory.idOf(call))).distinct().count();
    long spanNanos = calls.get(calls.size() - 1).startNanos() - calls.get(0).startNanos();
    // An id that contains the time in seconds also stays the same for a while.
    if (nodeAndIdPairs > history.nodes().size()
        || calls.size() < IdHistory.MIN_IDS_OF_A_PATTERN * history.nodes().size()
        || (spanNanos < 1.1e9 && history.containsUnixTime())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "Each node returned the same id to all requests, %d in all."
                    .formatted(calls.size()))
            .withRemedy(
                "Increment a counter for each request, and keep it between requests. Check that"
                    + " the handler does not change a copy of it."));
  }

  /** Finds ids that jump up and down within a range that is too small for random choices. */
  private Optional<Finding> findSmallRange() {
    List<Integer> ids = new ArrayList<>();
    for (ClientCall call : history.callsAt(history.calls().get(0).node())) {
      List<Integer> numbers = Numbers.in(IdHistory.idOf(call));
      if (numbers.size() == 1) {
        ids.add(numbers.get(0));
      }
    }
    long descents = IntStream.range(1, ids.size()).filter(i -> ids.get(i) < ids.get(i - 1)).count();
    long bigSteps =
        IntStream.range(1, ids.size())
            .filter(i -> Math.abs(ids.get(i) - ids.get(i - 1)) > 10)
            .count();
    // Random generators with the same seed collide from the first id on, whatever their range is.
    if (ids.size() < 4 * IdHistory.MIN_IDS_OF_A_PATTERN
        || 3 * descents < ids.size()
        || 2 * bigSteps < ids.size()
        || history.startsAlike(history.collisions().get(0))) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "The ids are random numbers up to only %d.".formatted(Collections.max(ids)))
            .withRemedy(
                "Random numbers collide long before their range is used up. Use the node's id and a"
                    + " counter, or 128 random bits."));
  }

  /** Finds two requests that took the same number from a counter in a store. */
  private Optional<Finding> findStoreRace(Collision collision) {
    List<StoreCall> updates = new ArrayList<>();
    for (ClientCall call : List.of(collision.earlier(), collision.later())) {
      List<Integer> numbers = Numbers.in(IdHistory.idOf(call));
      record.storeCallsDuring(call).stream()
          .filter(update -> !update.isRead() && !updates.contains(update))
          .filter(
              update ->
                  numbers.stream()
                      .anyMatch(
                          number ->
                              update.proposal().isInteger(number)
                                  || update.proposal().isInteger(number + 1L)))
          .reduce((earlier, later) -> later)
          .ifPresent(updates::add);
    }
    if (updates.size() < 2
        || !updates.get(0).proposal().toString().equals(updates.get(1).proposal().toString())) {
      return Optional.empty();
    }
    Finding finding;
    if (!updates.get(0).hasSameLocation(updates.get(1))) {
      return Optional.empty();
    } else if (updates.stream().allMatch(StoreCall::isPlainWrite)) {
      finding =
          Finding.of(
                  Mistake.LOST_UPDATE,
                  "Both handlers wrote the same number to %s, without cas."
                      .formatted(updates.get(0).location()))
              .withRemedy(Remedies.USE_CAS);
    } else if (updates.stream().anyMatch(StoreCall::isRefusedCas)) {
      finding =
          Finding.of(
                  Mistake.IGNORES_REFUSED_CAS,
                  "One handler used a number although the store had"
                      + " refused its cas for that number.")
              .withRemedy(Remedies.REPEAT_CAS);
    } else {
      return Optional.empty();
    }
    return Optional.of(finding.citing(updates.get(0).messages()).citing(updates.get(1).messages()));
  }

  private Optional<Finding> findRounding() {
    if (!history.areAllRounded()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_ROUNDED,
                ("All %d ids are above 2^53 and were rounded to a"
                        + " double, which drops their low bits.")
                    .formatted(history.calls().size()))
            .withRemedy(IdHistory.SEND_STRING));
  }

  private Optional<Finding> findRestart(Collision collision) {
    return record
        .firstKill(
            collision.later().node(),
            collision.earlier().startNanos(),
            collision.later().startNanos())
        .map(
            kill ->
                Finding.of(Mistake.LOST_IN_KILL, "It was killed in between.")
                    .withRemedy(
                        "A counter starts again from the beginning after a kill. Add something"
                            + " that differs for each start.")
                    .citing(kill));
  }

  /** Finds ids that are built from the request's {@code msg_id}, which each client counts alone. */
  private Optional<Finding> findClientMsgId(List<Collision> repeats) {
    boolean idsHoldMsgId =
        history.calls().stream()
            .allMatch(
                call -> IdHistory.idOf(call).contains(String.valueOf(call.request().msgId())));
    boolean msgIdsAreEqual =
        repeats.stream()
            .allMatch(
                repeat ->
                    Objects.equals(
                        repeat.earlier().request().msgId(), repeat.later().request().msgId()));
    if (!idsHoldMsgId || !msgIdsAreEqual) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "Each id contains the msg_id of its request, and"
                    + " different clients use the same msg_id.")
            .withRemedy("Use a counter of the node's own, or add the client's name to the id.")
            .citing(repeats.get(0).earlier().request(), repeats.get(0).later().request()));
  }

  /** Finds a node that starts its sequence of ids again after a fixed number of requests. */
  private Optional<Finding> findCycle(Collision first) {
    List<String> ids = history.callsAt(first.later().node()).stream().map(IdHistory::idOf).toList();
    int period = new HashSet<>(ids).size();
    // Concurrent requests may take their ids in any order, so the test ignores the order.
    Set<String> firstRound = new HashSet<>(ids.subList(0, period));
    if (first.isSimultaneous()
        || period < IdHistory.MIN_IDS_OF_A_PATTERN
        || ids.size() < period + IdHistory.MIN_IDS_OF_A_PATTERN
        || firstRound.size() < period - 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "After %d ids, the node only repeats earlier ids.".formatted(period))
            .withRemedy(
                "The counter wraps around or is reset. Give it more bits, and never reset it."));
  }

  /** Finds a counter that advances for each request, except for requests that run concurrently. */
  private Optional<Finding> findCounterRace(List<Collision> repeats) {
    if (!repeats.stream().allMatch(Collision::isSimultaneous)
        || !record.serverMessages().isEmpty()
        || !history.containsCounter(repeats.get(0).later().node())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                "The ids contain a counter, and only requests that ran concurrently at one node got"
                    + " the same count.")
            .withRemedy(
                "Handlers run concurrently. Increment the counter and take its value in one atomic"
                    + " step, or under one lock."));
  }

  private Optional<Finding> findClock(List<Collision> repeats) {
    boolean isClock =
        history.containsUnixTime() && !history.containsCounter(repeats.get(0).later().node());
    if (!isClock
        && !(repeats.stream().allMatch(Collision::isSimultaneous)
            && record.serverMessages().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.ID_REUSED,
                isClock
                    ? "The ids contain the time, and requests that read the same time collide."
                    : "A node repeats an id only for requests that run at"
                        + " practically the same moment.")
            .withRemedy(
                "A clock does not tell requests apart, and neither does a random generator that it"
                    + " seeds. Combine the node's id with a counter, and increment and read the"
                    + " counter under one lock."));
  }
}
