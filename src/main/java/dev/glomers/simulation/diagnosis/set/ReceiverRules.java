package dev.glomers.simulation.diagnosis.set;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Finds what a node does with the lists of values that its peers send. Each rule replays the
 * messages that the node received through one faulty handler, and speaks only if that predicts
 * every final read exactly, which a correct handler does not.
 */
record ReceiverRules(RunRecord record, ValueSearch search) {
  /** A faulty way of adding a list of values to a set. */
  private record Handler(String behavior, String remedy, BiConsumer<BitSet, List<Integer>> add) {}

  private static final List<Handler> HANDLERS =
      List.of(
          new Handler(
              "stores the positions in that list, 0, 1, 2 and so on, instead of its elements",
              "Loop over the elements, not over the indexes. In Go, write for _, v := range list.",
              (set, list) -> set.set(0, list.size())),
          new Handler(
              "stores only the first element of that list",
              "Add every element of the list: the loop must not end after its first round.",
              (set, list) -> set.set(list.get(0))),
          new Handler(
              "stores only the last element of that list",
              "Add every element of the list, inside the loop. " + Remedies.LOOP_VARIABLE,
              (set, list) -> set.set(list.get(list.size() - 1))),
          new Handler(
              "stops at the first element of that list that it already has",
              "Skip a known element with continue, not with return or break.",
              (set, list) -> list.stream().takeWhile(each -> !set.get(each)).forEach(set::set)));

  /** Explains final reads that lack values. */
  Optional<Finding> findFaultyHandler() {
    List<ClientCall> reads = record.firstFinalReads();
    BiConsumer<BitSet, List<Integer>> correct = (set, list) -> list.forEach(set::set);
    BiConsumer<BitSet, List<Integer>> discarding = (set, list) -> {};
    if (reads.isEmpty()
        || !record.storeCalls().isEmpty()
        || !record.transcript().kills().isEmpty()
        || predictsAll(correct, reads)
        || predictsAll(discarding, reads)) {
      return Optional.empty();
    }
    ClientCall wrong = reads.stream().filter(read -> !predicts(correct, read)).findFirst().get();
    return HANDLERS.stream()
        .filter(handler -> predictsAll(handler.add, reads))
        .findFirst()
        .map(handler -> describe(handler, wrong, "The final reads fit exactly one explanation:"));
  }

  /** Finds a read that has all positions of a list, and among them one that is nobody's value. */
  Optional<Finding> findStoredIndexes() {
    for (ClientCall read : record.successfulCalls("read")) {
      BitSet elements = elementsOf(read);
      int greatestIndex = elements.nextClearBit(0) - 1;
      // A wrong field name also yields 0, so only a greater index is proof.
      if (greatestIndex < 1 || wasWrittenBefore(greatestIndex, read)) {
        continue;
      }
      List<List<Integer>> lists = receivedBefore(read).stream().map(ReceiverRules::listIn).toList();
      if (lists.stream().noneMatch(list -> list.contains(greatestIndex))
          && lists.stream().anyMatch(list -> list.size() == greatestIndex + 1)) {
        String symptom =
            "%s returned %d before any client had sent that value:"
                .formatted(read.node(), greatestIndex);
        return Optional.of(describe(HANDLERS.get(0), read, symptom));
      }
    }
    return Optional.empty();
  }

  private boolean wasWrittenBefore(int element, ClientCall read) {
    return search
        .writerOf(new ClientValue(Clue.NO_KEY, element))
        .filter(write -> write.startNanos() < read.endNanos())
        .isPresent();
  }

  /** Finds a node that keeps a value only if no earlier value came with the same msg_id. */
  Optional<Finding> findDeduplicationByMsgId(ClientCall read) {
    Map<Long, TracedMessage> firstByMsgId = new HashMap<>();
    BitSet predicted = new BitSet();
    BitSet received = new BitSet();
    List<TracedMessage> collision = List.of();
    for (TracedMessage message : receivedBefore(read)) {
      BitSet elements = search.elementsOrWriteOf(message);
      Long msgId = message.msgId();
      TracedMessage first =
          elements.isEmpty() || msgId == null ? null : firstByMsgId.putIfAbsent(msgId, message);
      if (first == null) {
        predicted.or(elements);
      } else if (!elements.intersects(elementsOf(read))) {
        collision = List.of(first, message);
      }
      received.or(elements);
    }
    received.andNot(predicted);
    if (received.cardinality() < 2 || !predicted.equals(elementsOf(read))) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_RETURNED,
                ("%s dropped exactly those %d values whose messages had the msg_id of an earlier"
                        + " one.")
                    .formatted(read.node(), received.cardinality()))
            .withRemedy(
                "Each sender numbers its own messages, so a msg_id identifies nothing by itself."
                    + " Recognize a duplicate by its value.")
            .citing(collision));
  }

  /** Says which of the values that came in one type of message a node has kept. */
  Finding explainDiscarded(Finding discarded, TracedMessage delivery, ClientCall read) {
    BitSet delivered = new BitSet();
    BitSet deliveredOtherwise = new BitSet();
    for (TracedMessage message : receivedBefore(read)) {
      boolean isAlike =
          message.hasType(delivery.type()) && message.isFromClient() == delivery.isFromClient();
      (isAlike ? delivered : deliveredOtherwise).or(search.elementsOrWriteOf(message));
    }
    delivered.andNot(deliveredOtherwise);
    // A handler that reads a field by the wrong name stores 0.
    delivered.clear(0);
    BitSet kept = elementsOf(read);
    kept.and(delivered);
    String handler = "the handler of " + delivery.type();
    if (elementsOf(read).isEmpty()) {
      return discarded
          .and("Its read is empty, so it keeps no value at all.")
          .withRemedy(
              ("The statement in %s that adds the value never runs, or changes something that read"
                      + " does not see. Check whether its test for duplicates is inverted, and"
                      + " whether it appends to a copy (in Go: a receiver without *, or := instead"
                      + " of =).")
                  .formatted(handler));
    }
    String origin = delivery.isFromClient() ? "from clients" : "from peers in " + delivery.type();
    if (kept.isEmpty()) {
      return discarded
          .and("It kept none of the values that came only %s.".formatted(origin))
          .withRemedy(
              ("Check that %s is reached, that it reads the field which the sender writes (in Go:"
                      + " a capital letter, a json tag, and []any or float64 in a type assertion),"
                      + " and that its test for duplicates is not inverted.")
                  .formatted(handler));
    }
    return discarded
        .and(
            "It kept %d of the %d values that came only %s."
                .formatted(kept.cardinality(), delivered.cardinality(), origin))
        .withRemedy(
            ("Values overwrite each other or are taken for duplicates. Check the position or key"
                    + " under which %s stores each, which may come from the sender, and change the"
                    + " set only under a lock.")
                .formatted(handler));
  }

  private Finding describe(Handler handler, ClientCall read, String introduction) {
    List<TracedMessage> lists =
        receivedBefore(read).stream().filter(message -> listIn(message).size() > 1).toList();
    return Finding.of(
            Mistake.VALUE_NOT_RETURNED,
            "%s when a peer sends a list of values, %s %s."
                .formatted(introduction, read.node(), handler.behavior))
        .withRemedy(handler.remedy)
        .citing(lists.stream().limit(1).toList())
        .citing(read.reply());
  }

  private boolean predictsAll(BiConsumer<BitSet, List<Integer>> add, List<ClientCall> reads) {
    return reads.stream().allMatch(read -> predicts(add, read));
  }

  private boolean predicts(BiConsumer<BitSet, List<Integer>> add, ClientCall read) {
    return replay(add, read).equals(elementsOf(read));
  }

  /** Returns the set that a node would have at a read if it added its peers' lists in some way. */
  private BitSet replay(BiConsumer<BitSet, List<Integer>> add, ClientCall read) {
    BitSet set = new BitSet();
    for (TracedMessage message : receivedBefore(read)) {
      List<Integer> list = listIn(message);
      if (list.isEmpty()) {
        set.or(search.elementsOrWriteOf(message));
      } else {
        add.accept(set, list);
      }
    }
    return set;
  }

  private List<TracedMessage> receivedBefore(ClientCall read) {
    return record.messages().stream()
        .filter(message -> message.dest().equals(read.node()))
        .filter(message -> message.arrivedNanos() < read.request().arrivedNanos())
        .sorted(Comparator.comparingLong(TracedMessage::arrivedNanos))
        .toList();
  }

  /** Returns the elements of a message's only array of integers, in their order. */
  private static List<Integer> listIn(TracedMessage message) {
    List<JsonTree> arrays =
        message.body().descendants().stream().filter(JsonTree::isArray).toList();
    List<Integer> list = new ArrayList<>();
    if (arrays.size() == 1) {
      for (JsonTree element : arrays.get(0).elements()) {
        element.integer().filter(ReceiverRules::isElement).ifPresent(n -> list.add(n.intValue()));
      }
    }
    return list;
  }

  private static BitSet elementsOf(ClientCall read) {
    BitSet set = new BitSet();
    ClientValue.returnedBy(read).stream()
        .filter(value -> isElement(value.value()))
        .forEach(value -> set.set(value.value()));
    return set;
  }

  /** Clients count their values up from 0, so a huge number would only waste a set's memory. */
  private static boolean isElement(long number) {
    return number >= 0 && number < 1 << 20;
  }
}
