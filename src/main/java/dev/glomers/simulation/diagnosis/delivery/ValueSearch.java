package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.workload.History.Clue;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the messages between servers that carry a value which a client wrote.
 *
 * <p>Only the nodes know the format of their messages, so the search looks for the value's digits.
 * It fails on nodes that compress values or send them as ranges. A rule must therefore ask {@link
 * #isReliable} before it claims that no message carried a value.
 */
public final class ValueSearch {
  /** The number of reads on which {@link #isReliable} tests the search. */
  private static final int SAMPLED_READS = 24;

  private final RunRecord record;
  private final Map<ClientValue, ClientCall> writers = new HashMap<>();

  /** The elements in each message, for a workload whose values have no keys. */
  private final Map<TracedMessage, BitSet> elements = new HashMap<>();

  public ValueSearch(RunRecord record) {
    this.record = record;
    for (ClientCall call : record.clientCalls()) {
      ClientValue.writtenBy(call).forEach(value -> writers.put(value, call));
    }
    if (writers.keySet().stream().noneMatch(ClientValue::hasKey)) {
      indexElements();
    }
  }

  /** Returns the call that wrote a value. */
  public Optional<ClientCall> writerOf(ClientValue value) {
    return Optional.ofNullable(writers.get(value));
  }

  /** Returns the messages that carry a value, in the order in which they were sent. */
  public Stream<TracedMessage> carriersOf(ClientValue value) {
    return messagesSinceWrite(value).filter(message -> carries(message, value));
  }

  private Stream<TracedMessage> messagesSinceWrite(ClientValue value) {
    long writeId = writerOf(value).map(call -> call.request().id()).orElse(Long.MAX_VALUE);
    return record.serverMessages().stream().filter(message -> message.id() > writeId);
  }

  private boolean carries(TracedMessage message, ClientValue value) {
    return value.hasKey() ? value.isIn(message) : elementsOf(message).get(value.value());
  }

  /** Returns the elements of the set that a message carries. */
  public BitSet elementsOf(TracedMessage message) {
    return elements.getOrDefault(message, new BitSet());
  }

  /**
   * Returns the elements that a message between servers carries, or that a client's request adds.
   */
  public BitSet elementsOrWriteOf(TracedMessage message) {
    if (!message.isFromClient()) {
      return elementsOf(message);
    }
    BitSet added = new BitSet();
    JsonTree body = message.body();
    body.get("message")
        .integer()
        .or(body.get("element")::integer)
        .ifPresent(element -> added.set(element.intValue()));
    return added;
  }

  /** Returns whether a client added an element at a certain node. */
  boolean isOrigin(String node, int element) {
    return writerOf(new ClientValue(Clue.NO_KEY, element))
        .filter(write -> write.node().equals(node))
        .isPresent();
  }

  /**
   * Tests the search on values that are known to have travelled: if a node returned a value that a
   * client wrote to another node, some message must have brought the value there.
   */
  boolean isReliable() {
    List<ClientCall> reads =
        record.clientCalls().stream()
            .filter(
                call ->
                    call.isOk() && (call.hasType("txn") || ClientValue.writtenBy(call).isEmpty()))
            .toList();
    int step = Math.max(1, reads.size() / SAMPLED_READS);
    for (int i = reads.size() - 1; i >= 0; i -= step) {
      ClientCall read = reads.get(i);
      List<ClientValue> foreign = foreignValuesOf(read);
      if (!foreign.isEmpty() && !wasDelivered(foreign.get(i % foreign.size()), read)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the values in the result of a read that clients wrote to other nodes. */
  public List<ClientValue> foreignValuesOf(ClientCall read) {
    return ClientValue.returnedBy(read).stream()
        .filter(
            value -> writerOf(value).filter(write -> !write.node().equals(read.node())).isPresent())
        .toList();
  }

  private boolean wasDelivered(ClientValue value, ClientCall read) {
    return messagesSinceWrite(value)
        .filter(message -> message.dest().equals(read.node()))
        .anyMatch(message -> message.arrivedNanos() <= read.endNanos() && carries(message, value));
  }

  /**
   * Finds the elements in each message. Elements are small integers, and so are clocks and
   * counters. A JSON path is taken to hold elements if all of these are true:
   *
   * <ol>
   *   <li>Every number at the path had been added by a client before. This rules out counters that
   *       run ahead of the elements.
   *   <li>The numbers at the path reach more than half as high as those at any other such path.
   *       This rules out small numbers, such as a level in a tree.
   *   <li>The path does not hold just one number in each reply, unless that echoes the request.
   *       This rules out a count or a position in an acknowledgement.
   * </ol>
   */
  private void indexElements() {
    Map<String, Map<TracedMessage, BitSet>> numbersByPath = new HashMap<>();
    Set<String> pathsOfOtherNumbers = new HashSet<>();
    for (TracedMessage message : record.serverMessages()) {
      Numbers.visit(
          message,
          (path, number) -> {
            ClientCall writer = writers.get(new ClientValue(Clue.NO_KEY, number));
            if (writer == null || writer.request().id() > message.id()) {
              pathsOfOtherNumbers.add(path);
            } else {
              numbersByPath
                  .computeIfAbsent(path, unused -> new HashMap<>())
                  .computeIfAbsent(message, unused -> new BitSet())
                  .set(number);
            }
          });
    }
    pathsOfOtherNumbers.forEach(numbersByPath::remove);
    numbersByPath.values().removeIf(ValueSearch::isCountInReplies);
    int highestBound =
        numbersByPath.values().stream().mapToInt(ValueSearch::upperBound).max().orElse(0);
    for (Map<TracedMessage, BitSet> numbers : numbersByPath.values()) {
      if (2 * upperBound(numbers) > highestBound) {
        numbers.forEach(
            (message, found) ->
                elements.computeIfAbsent(message, unused -> new BitSet()).or(found));
      }
    }
  }

  private static boolean isCountInReplies(Map<TracedMessage, BitSet> numbers) {
    return numbers.entrySet().stream()
            .allMatch(entry -> entry.getKey().isReply() && entry.getValue().cardinality() == 1)
        && numbers.entrySet().stream()
            .anyMatch(
                entry ->
                    !new ClientValue(Clue.NO_KEY, entry.getValue().nextSetBit(0))
                        .isIn(entry.getKey().request().orElseThrow()));
  }

  private static int upperBound(Map<TracedMessage, BitSet> numbers) {
    return numbers.values().stream().mapToInt(BitSet::length).max().orElse(0);
  }
}
