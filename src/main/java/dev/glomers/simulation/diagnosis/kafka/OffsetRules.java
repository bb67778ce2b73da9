package dev.glomers.simulation.diagnosis.kafka;

import static dev.glomers.simulation.diagnosis.kafka.OffsetCollision.reusedOffset;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.NoCommunicationRule;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Commit;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Explains why the offsets that sends to one key receive repeat or go backwards. */
record OffsetRules(RunRecord record, LogHistory history, LogStore store, ValueSearch search) {
  private static final String SHARE_COUNTER =
      "Nodes cannot each count for themselves. Give each key one owner that assigns its offsets,"
          + " or take each offset from lin-kv with cas.";

  /**
   * Explains the first collision, if there is one.
   *
   * @param wrongReplyRule finds a log that is intact, so that only the replies collide
   */
  Optional<Finding> find(Supplier<Optional<Finding>> wrongReplyRule) {
    List<OffsetCollision> all = OffsetCollision.among(history.sends());
    if (all.isEmpty()) {
      return findInAny(OffsetCollision.among(history.allSends()), this::findKill)
          .or(this::findSeparateSequences);
    }
    OffsetCollision first = all.get(0);
    StoredOffsetRules storeRules =
        new StoredOffsetRules(record, store, new StoredValueRules(record, search));
    return Finding.first(
            () -> findKill(first).map(first::explainedBy),
            () -> findInAny(all, storeRules::find),
            () -> findInAny(all, this::findUnansweredForward),
            () ->
                wrongReplyRule.get().filter(found -> findInAny(all, this::findTwoOwners).isEmpty()),
            () -> findInAny(all, this::findStandingCounter),
            () -> findInAny(all, this::findTwoOwners),
            () -> findInAny(all, new UnclaimedOffsetRules(record, store)::find),
            () -> findRegularity(all).map(first::explainedBy))
        .or(
            () ->
                Optional.of(
                    first.explainedBy(
                        reusedOffset(
                            "",
                            "Each offset may be given out once. Take it from a counter that all"
                                + " sends to the key share, and advance that counter in the same"
                                + " step."))));
  }

  private static Optional<Finding> findInAny(
      List<OffsetCollision> collisions, Function<OffsetCollision, Optional<Finding>> rule) {
    return Finding.firstAmong(
        collisions, collision -> rule.apply(collision).map(collision::explainedBy));
  }

  private Optional<Finding> findKill(OffsetCollision collision) {
    Send first = collision.first();
    Set<String> involved = new HashSet<>(List.of(first.node(), collision.second().node()));
    record.messagesDuring(first.call()).stream()
        .filter(message -> message.isBetweenServers() && first.value().isIn(message))
        .forEach(message -> involved.add(message.dest()));
    return record.transcript().kills().stream()
        .filter(kill -> involved.contains(kill.node()) && record.storeCalls().isEmpty())
        .filter(kill -> kill.timeNanos() >= first.call().startNanos())
        .filter(kill -> kill.timeNanos() <= collision.second().call().endNanos())
        .filter(kill -> collision.isAtOneNode() || !record.nodesNeverCommunicated())
        .findFirst()
        .map(
            kill ->
                Finding.of(Mistake.LOST_IN_KILL, kill.node() + " was killed in between.")
                    .withRemedy(Remedies.PERSIST)
                    .citing(kill));
  }

  /** Finds a key whose sends all received one offset. */
  private Optional<Finding> findStandingCounter(OffsetCollision collision) {
    List<Send> log = history.logOf(collision.key());
    if (log.size() <= record.nodes().size() + 1
        || log.stream().anyMatch(send -> send.offset() != collision.offset())
        || !log.get(0).call().precedes(log.get(log.size() - 1).call())) {
      return Optional.empty();
    }
    Finding finding =
        reusedOffset(
            "All %d sends to that key received this offset, so the counter never advances."
                .formatted(log.size()),
            "Add one to the counter, or a message to the log, and store the result where the next"
                + " send finds it. Look for an update of a copy, or a result that is thrown away.");
    return Optional.of(
        new UnclaimedOffsetRules(record, store)
            .explainStandingCounter(finding, log.get(log.size() - 1)));
  }

  /** Finds a node that passed a send on for its offset, got no answer, and made an offset up. */
  private Optional<Finding> findUnansweredForward(OffsetCollision collision) {
    return Finding.firstAmong(
        List.of(collision.second(), collision.first()),
        send -> {
          List<TracedMessage> forwards = send.forwards(record);
          if (forwards.isEmpty()
              || forwards.stream()
                  .anyMatch(
                      forward ->
                          forward.replyArrivedNanos() <= send.call().endNanos()
                              && !forward.wasRefused())
              || history.sends().stream().noneMatch(other -> replyWithOffset(other).isPresent())) {
            return Optional.empty();
          }
          TracedMessage forward = forwards.get(0);
          return Optional.of(
              reusedOffset(
                      "%s had passed the send on to %s, and acknowledged it without an offset from there."
                          .formatted(send.node(), forward.dest()),
                      "If the owner of a key does not answer, retry or reply with an error. Do not"
                          + " ignore the error of the RPC, or assign an offset in the owner's"
                          + " place.")
                  .citing(forward.withReply()));
        });
  }

  /** Finds that the two offsets came from two nodes, each of which chose its offset alone. */
  private Optional<Finding> findTwoOwners(OffsetCollision collision) {
    if (record.nodesNeverCommunicated()) {
      return NoCommunicationRule.find(record)
          .filter(finding -> !collision.isAtOneNode())
          .map(finding -> finding.withRemedy(SHARE_COUNTER));
    }
    Optional<String> first = assignerOf(collision.first());
    Optional<String> second = assignerOf(collision.second());
    if (first.isEmpty() || second.isEmpty() || first.equals(second)) {
      return Optional.empty();
    }
    if (history.sends().stream().anyMatch(send -> replyWithOffset(send).isPresent())) {
      return Optional.of(
          reusedOffset(
              "The nodes do pass sends on, but both %s and %s assigned offsets of that key."
                  .formatted(first.get(), second.get()),
              "All nodes must agree on the owner of a key, also when it does not answer. Derive it"
                  + " from the sorted node ids, with a hash that is the same in every process."));
    }
    return Optional.of(
        reusedOffset(
            "Each node chose the offset alone, without asking another server.", SHARE_COUNTER));
  }

  /** Returns the node that chose the offset of a send, if the messages leave no doubt. */
  private Optional<String> assignerOf(Send send) {
    List<TracedMessage> during = record.messagesDuring(send.call());
    Optional<String> peer = replyWithOffset(send).map(TracedMessage::src);
    String node = peer.orElse(send.node());
    Set<String> asked = new HashSet<>();
    Set<String> ownTypes = new HashSet<>();
    for (TracedMessage message : during) {
      if (message.src().equals(node) && message.isBetweenServers() && !message.isReply()) {
        asked.add(message.dest());
        ownTypes.add(message.type());
      }
    }
    // A message of a type that the node sends too is a peer's own update, and not an answer.
    boolean mayHaveBeenTold =
        during.stream()
            .filter(message -> message.dest().equals(node) && asked.contains(message.src()))
            .filter(message -> message.arrivedNanos() <= send.call().endNanos())
            .anyMatch(
                message -> !isBareAcknowledgement(message) && !ownTypes.contains(message.type()));
    return mayHaveBeenTold ? Optional.empty() : Optional.of(node);
  }

  /** Returns whether a reply says nothing but that its request has arrived. */
  private static boolean isBareAcknowledgement(TracedMessage message) {
    return message.isReply()
        && !message.hasType("cas_ok")
        && List.of("type", "in_reply_to", "msg_id").containsAll(message.body().fieldNames());
  }

  /** Returns the reply in which a peer reported the offset for a send that was passed on to it. */
  private Optional<TracedMessage> replyWithOffset(Send send) {
    return send.forwards(record).stream()
        .filter(message -> message.replyArrivedNanos() <= send.call().endNanos())
        .flatMap(message -> message.reply().stream())
        .filter(reply -> reply.body().get("offset").isInteger(send.offset()))
        .findFirst();
  }

  /** Finds what all collisions have in common. */
  private Optional<Finding> findRegularity(List<OffsetCollision> all) {
    boolean allOverlap =
        all.stream().allMatch(each -> each.first().call().overlaps(each.second().call()));
    boolean allAreAtStart =
        all.size() > 1
            && all.stream()
                .allMatch(each -> history.logOf(each.key()).get(0).offset() == each.offset());
    if (allAreAtStart && !allOverlap) {
      return Optional.of(
          reusedOffset(
              "Only the first offset of a key is ever given out twice.",
              "The send that finds no log or counter for its key must leave the same state behind"
                  + " as any other send. Do not mistake a counter of 0 for a missing one."));
    }
    if (allOverlap) {
      return Optional.of(
          reusedOffset(
              "Offsets repeat only between sends that were in progress at the same time.",
              "Reading the counter and advancing it must be one atomic step. Hold one exclusive"
                  + " lock across both, or use cas if several nodes share the counter."));
    }
    return all.stream().allMatch(each -> each.isAtOneNode() && commitBetween(each).isPresent())
        ? commitBetween(all.get(0))
            .map(
                commit ->
                    reusedOffset(
                            "Offsets repeat only after a client has committed an offset of that"
                                + " key.",
                            "A commit must change neither the counter for a key's sends nor the"
                                + " length of its log. Keep the committed offset apart.")
                        .citing(commit.toEvent()))
        : Optional.empty();
  }

  /** Returns the last commit of the key at the second send's node that could affect that send. */
  private Optional<Commit> commitBetween(OffsetCollision collision) {
    ClientCall second = collision.second().call();
    return history.commitsOf(collision.key()).stream()
        .filter(commit -> commit.call().node().equals(second.node()))
        .filter(commit -> !commit.call().precedes(collision.first().call()))
        .filter(commit -> !second.precedes(commit.call()))
        .reduce((earlier, later) -> later);
  }

  /** Finds that offsets ascend at each node, but that one node's offsets lag behind another's. */
  private Optional<Finding> findSeparateSequences() {
    Map<List<String>, Send> latestAtNode = new HashMap<>();
    Map<String, Send> highestByKey = new HashMap<>();
    Optional<Finding> found = Optional.empty();
    for (Send send : history.sends()) {
      if (goesBack(latestAtNode.put(List.of(send.node(), send.key()), send), send)) {
        return Optional.empty();
      }
      Send highest =
          highestByKey.merge(send.key(), send, (a, b) -> a.offset() > b.offset() ? a : b);
      if (found.isEmpty() && goesBack(highest, send)) {
        found =
            Optional.of(
                reusedOffset(
                        ("%s gave out offset %d of key %s after %s had given out offset %d. The"
                                + " offsets ascend at each node, but not across the nodes.")
                            .formatted(
                                send.node(),
                                send.offset(),
                                send.key(),
                                highest.node(),
                                highest.offset()),
                        "Unique offsets are not enough, because a poll never returns to a lower"
                            + " offset. "
                            + SHARE_COUNTER)
                    .citing(highest.call().messages())
                    .citing(send.call().messages()));
      }
    }
    return found;
  }

  private static boolean goesBack(@Nullable Send earlier, Send later) {
    return earlier != null
        && earlier.call().precedes(later.call())
        && earlier.offset() > later.offset();
  }
}
