package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.diagnosis.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Explains why two sends to one key were acknowledged with the same offset. */
record OffsetRules(RunRecord record, LogHistory history, ValueSearch search) {
  /** The number of collisions in which the rules look for a deeper reason. */
  private static final int MAX_EXAMINED_COLLISIONS = 20;

  /** Two sends with the same offset, in the order in which clients sent them. */
  private record Collision(Send first, Send second) {
    boolean isAtOneNode() {
      return first.node().equals(second.node());
    }

    /** Adds the two sends to a finding that says why they collided. */
    Finding explainedBy(Finding reason) {
      String nodes = isAtOneNode() ? first.node() : first.node() + " and " + second.node();
      return reason
          .after(
              "%s gave out offset %d of key %s twice, to the messages %d and %d."
                  .formatted(
                      nodes,
                      first.offset(),
                      first.key(),
                      first.entry().message(),
                      second.entry().message()))
          .citing(first.call().messages())
          .citing(second.call().messages());
    }
  }

  /**
   * Explains the first collision, if there is one.
   *
   * @param wrongReplyRule finds a log that is intact, so that only the replies collide
   */
  Optional<Finding> find(Supplier<Optional<Finding>> wrongReplyRule) {
    List<Collision> collisions = collisionsAmong(history.sends());
    if (collisions.isEmpty()) {
      return findInAny(collisionsAmong(history.allSends()), this::findKill);
    }
    Collision first = collisions.get(0);
    return Finding.first(
            () -> findKill(first).map(first::explainedBy),
            () -> findInAny(collisions, this::findStoreMistake),
            () -> findInAny(collisions, this::findStandingCounter),
            () -> findInAny(collisions, this::findLocalCounting),
            wrongReplyRule,
            () ->
                findInAny(
                    collisions.subList(0, 1),
                    collision -> findMistakeOfOneNode(collision, collisions)))
        .or(() -> Optional.of(first.explainedBy(reusedOffset(""))));
  }

  private static Optional<Finding> findInAny(
      List<Collision> collisions, Function<Collision, Optional<Finding>> rule) {
    return Finding.firstAmong(
        collisions, collision -> rule.apply(collision).map(collision::explainedBy));
  }

  private static List<Collision> collisionsAmong(List<Send> sends) {
    Map<List<Object>, Send> latestByPlace = new HashMap<>();
    List<Collision> collisions = new ArrayList<>();
    for (Send send : sends) {
      Send earlier = latestByPlace.put(List.of(send.key(), send.offset()), send);
      if (earlier != null && collisions.size() < MAX_EXAMINED_COLLISIONS) {
        collisions.add(new Collision(earlier, send));
      }
    }
    return collisions;
  }

  private static Finding reusedOffset(String reason) {
    return Finding.of(Mistake.OFFSET_REUSED, reason)
        .withRemedy(
            "Each offset may be given out once. Take it from a counter that all sends to the key"
                + " share, and advance that counter in the same step.");
  }

  private Optional<Finding> findKill(Collision collision) {
    Set<String> involved = new HashSet<>(List.of(collision.first.node(), collision.second.node()));
    search
        .carriersOf(collision.first.value())
        .filter(collision.first.call()::spans)
        .forEach(message -> involved.add(message.dest()));
    return record.transcript().kills().stream()
        .filter(kill -> involved.contains(kill.node()) && record.storeCalls().isEmpty())
        .filter(kill -> kill.timeNanos() >= collision.first.call().startNanos())
        .filter(kill -> kill.timeNanos() <= collision.second.call().endNanos())
        .filter(kill -> collision.isAtOneNode() || !record.nodesNeverCommunicated())
        .findFirst()
        .map(
            kill ->
                Finding.of(Mistake.LOST_IN_KILL, kill.node() + " was killed in between.")
                    .withRemedy(Remedies.PERSIST)
                    .citing(kill));
  }

  private Optional<Finding> findStoreMistake(Collision collision) {
    StoredValueRules rules = new StoredValueRules(record, search);
    return Finding.first(
        () -> rules.findLoss(collision.first.value()),
        () -> rules.findLoss(collision.second.value()),
        () -> findSharedRead(collision),
        () -> findCounterMistake(collision.first, collision.second),
        () -> findCounterMistake(collision.second, collision.first));
  }

  /** Finds that both sends read the same contents of a key, and then each wrote it without cas. */
  private Optional<Finding> findSharedRead(Collision collision) {
    for (Update first : updatesOf(collision.first)) {
      for (Update second : updatesOf(collision.second)) {
        if (first.write.hasSameLocation(second.write)
            && !first.read.equals(second.read)
            && !first.write.equals(second.write)
            && Objects.equals(first.read.access().result(), second.read.access().result())) {
          boolean inOrder = first.write.reply().id() < second.write.reply().id();
          Update winner = inOrder ? first : second;
          Update loser = inOrder ? second : first;
          if (loser.read.reply().id() < winner.write.reply().id() || loser.read.isStale()) {
            return Optional.of(
                StoredValueRules.lostUpdate(loser.write, winner.write)
                    .citing(winner.read.reply(), loser.read.reply()));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** A read of a key in a store, and a later plain write of that key. */
  private record Update(StoreCall read, StoreCall write) {}

  /** Returns the updates, during a send, of keys that are named after the send's key. */
  private List<Update> updatesOf(Send send) {
    List<StoreCall> calls =
        record.storeCallsDuring(send.call()).stream()
            .filter(
                call ->
                    Numbers.in(call.access().key().toString()).equals(Numbers.in(send.key()))
                        && !call.location().contains("commit"))
            .toList();
    List<Update> updates = new ArrayList<>();
    for (StoreCall write : calls) {
      calls.stream()
          .filter(
              read ->
                  write.isPlainWrite()
                      && read.isRead()
                      && read.hasSameLocation(write)
                      && read.reply().id() < write.request().id())
          .forEach(read -> updates.add(new Update(read, write)));
    }
    return updates;
  }

  /** Finds that two sends tried to move a counter in a store to the same value, and one lost. */
  private Optional<Finding> findCounterMistake(Send winner, Send loser) {
    List<StoreCall> ofLoser = counterUpdates(loser);
    for (StoreCall won : counterUpdates(winner)) {
      for (StoreCall lost : ofLoser) {
        if (!won.changedValue()
            || !won.hasSameLocation(lost)
            || won.reply().id() >= lost.reply().id()
            || !won.proposal().toString().equals(lost.proposal().toString())) {
          continue;
        }
        if (lost.isPlainWrite()) {
          return Optional.of(StoredValueRules.lostUpdate(lost, won));
        }
        List<StoreCall> later =
            record.storeCallsDuring(loser.call()).stream()
                .filter(
                    call -> call.hasSameLocation(lost) && call.request().id() > lost.reply().id())
                .filter(StoreCall::changedValue)
                .toList();
        if (lost.isRefusedCas() && later.isEmpty()) {
          return Optional.of(StoredValueRules.ignoredRefusal(lost, loser.call()));
        }
        if (lost.isRefusedCas() && isOnlySendAtItsNode(loser)) {
          return Optional.of(
              Finding.of(
                      Mistake.OFFSET_REUSED,
                      ("%s repeated its refused cas with success, but replied with the"
                              + " offset of the refused attempt.")
                          .formatted(loser.node()))
                  .withRemedy("Compute the offset again in each attempt.")
                  .citing(lost.reply(), later.get(0).request()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the writes during a send that set a counter to the send's offset or to the next. */
  private List<StoreCall> counterUpdates(Send send) {
    return record.storeCallsDuring(send.call()).stream()
        .filter(call -> !call.isRead() && !call.location().contains("commit"))
        .filter(
            call ->
                call.proposal().isInteger(send.offset())
                    || call.proposal().isInteger(send.offset() + 1))
        .filter(
            call -> {
              List<Integer> numbers = Numbers.in(call.access().key().toString());
              return numbers.isEmpty() || numbers.equals(Numbers.in(send.key()));
            })
        .toList();
  }

  private boolean isOnlySendAtItsNode(Send send) {
    return record.concurrentCalls(send.call()).stream()
        .noneMatch(
            other -> other.hasType("send") && other.body().get("key").text().equals(send.key()));
  }

  /** Finds two nodes that each chose an offset without the consent of any other server. */
  private Optional<Finding> findLocalCounting(Collision collision) {
    if (collision.isAtOneNode()) {
      return Optional.empty();
    }
    String remedy =
        "Nodes cannot each count for themselves. Give each key one owner that assigns its offsets,"
            + " or take each offset from lin-kv with cas.";
    if (record.nodesNeverCommunicated()) {
      return NoCommunicationRule.find(record).map(finding -> finding.withRemedy(remedy));
    }
    for (Send send : List.of(collision.second, collision.first)) {
      List<StoreCall> updates =
          record.storeCallsDuring(send.call()).stream()
              .filter(
                  call ->
                      !call.isRead()
                          && send.value().isStoredAs(call.access().key(), call.proposal()))
              .toList();
      if (!updates.isEmpty() && updates.stream().allMatch(StoreCall::isRefusedCas)) {
        return Optional.of(StoredValueRules.ignoredRefusal(updates.get(0), send.call()));
      }
    }
    boolean bothDecidedAlone =
        Stream.of(collision.first, collision.second)
            .allMatch(
                send ->
                    record.messagesDuring(send.call()).stream()
                        .noneMatch(
                            message ->
                                message.dest().equals(send.node())
                                    && message.isBetweenServers()
                                    && message.hasArrived()
                                    && !message.hasType("write_ok")));
    return bothDecidedAlone
        ? Optional.of(
            Finding.of(
                    Mistake.OFFSET_REUSED,
                    "Each node chose the offset alone, without asking another server.")
                .withRemedy(remedy))
        : Optional.empty();
  }

  /** Finds a key whose sends all received one offset. */
  private Optional<Finding> findStandingCounter(Collision collision) {
    List<Send> log = history.logOf(collision.first.key());
    if (log.size() <= record.nodes().size() + 1
        || log.stream().anyMatch(send -> send.offset() != collision.first.offset())) {
      return Optional.empty();
    }
    return Optional.of(
        reusedOffset(
                "All %d sends to that key received this offset, so the counter never advances."
                    .formatted(log.size()))
            .withRemedy(
                "Add one to the counter, or a message to the log, and store the result where the"
                    + " next send finds it."));
  }

  /** Looks for the reason why a node that counts in its own memory repeated an offset. */
  private Optional<Finding> findMistakeOfOneNode(Collision collision, List<Collision> all) {
    if (!collision.isAtOneNode()) {
      return Optional.empty();
    }

    if (all.stream().allMatch(other -> other.first.call().overlaps(other.second.call()))) {
      return Optional.of(reusedOffset("The two sends were in progress at the same time."));
    }
    if (all.stream().allMatch(other -> commitBehind(other).isPresent())) {
      return Optional.of(
          reusedOffset(
                  "In between, a client had committed the offset from which the node then counted"
                      + " on.")
              .withRemedy(
                  "Keep the committed offset of a key apart from the counter for its sends.")
              .citing(commitBehind(collision).orElseThrow().request()));
    }
    return Optional.empty();
  }

  /** Returns a commit, between the two sends, of the repeated offset or of a lower one. */
  private Optional<ClientCall> commitBehind(Collision collision) {
    return record.clientCalls("commit_offsets").stream()
        .filter(commit -> commit.node().equals(collision.second.node()))
        .filter(
            commit ->
                !commit.precedes(collision.first.call())
                    && !collision.second.call().precedes(commit))
        .filter(
            commit ->
                commit
                        .body()
                        .get("offsets")
                        .get(collision.second.key())
                        .integer()
                        .orElse(Long.MAX_VALUE)
                    <= collision.second.offset())
        .reduce((earlier, later) -> later);
  }
}
