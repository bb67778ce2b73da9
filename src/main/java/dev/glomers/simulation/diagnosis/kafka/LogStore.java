package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Commit;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says what the nodes of a Kafka-style log keep in key-value stores. A key of a store belongs to a
 * log if the first number in its name is the log's key. Whether it holds entries, a counter or a
 * committed offset follows from the values that are written to it, and never from its name.
 */
final class LogStore {
  private final RunRecord record;
  private final LogHistory history;
  private final Map<String, List<StoreCall>> callsByLog = new HashMap<>();

  /** The locations that some node has tried to write, with or without success. */
  private final Set<String> writtenLocations = new HashSet<>();

  LogStore(RunRecord record, LogHistory history) {
    this.record = record;
    this.history = history;
    for (StoreCall call : record.storeCalls()) {
      callsByLog.computeIfAbsent(logKeyOf(call), unused -> new ArrayList<>()).add(call);
      if (!call.isRead()) {
        writtenLocations.add(call.location());
      }
    }
  }

  private static String logKeyOf(StoreCall call) {
    List<Integer> numbers = call.keyNumbers();
    return numbers.isEmpty() ? "" : numbers.get(0).toString();
  }

  /** Returns the calls of all nodes for one log. */
  List<StoreCall> callsFor(String key) {
    return callsByLog.getOrDefault(key, List.of());
  }

  /** Returns the calls for one log that a node made while it was serving a client's call. */
  List<StoreCall> callsFor(String key, ClientCall call) {
    return record.storeCallsDuring(call).stream()
        .filter(storeCall -> logKeyOf(storeCall).equals(key))
        .toList();
  }

  /** Returns all calls for the same key of the same store as one call. */
  List<StoreCall> callsAt(StoreCall call) {
    return callsFor(logKeyOf(call)).stream().filter(call::hasSameLocation).toList();
  }

  /** Returns the write that first put the message of a send into a store. */
  Optional<StoreCall> writeOf(Send send) {
    return callsFor(send.key()).stream()
        .filter(call -> call.changedValue() && call.request().id() > send.call().request().id())
        .filter(
            call -> holds(call, call.valueAfter(), send) && !holds(call, call.valueBefore(), send))
        .findFirst();
  }

  /**
   * Returns whether the contents of a call's key include the message of a send. The key holds
   * either a list of messages, or one message and then has the offset in its name.
   */
  static boolean holds(StoreCall call, JsonTree contents, Send send) {
    JsonTree tree = contents.unquoted();
    List<Integer> keyNumbers = call.keyNumbers();
    long message = send.entry().message();
    if (keyNumbers.size() == 2 && !tree.isArray() && !tree.isObject()) {
      return Math.abs(keyNumbers.get(1) - send.offset()) <= 1
          && tree.text().equals(String.valueOf(message));
    }
    // In a pair or an object, one number alone may as well be the offset of another message.
    boolean mayBePair = keyNumbers.size() == 2 && tree.elements().size() == 2;
    return (tree.isArray() && !mayBePair && hasElement(tree, message))
        || tree.descendants().stream().anyMatch(part -> isEntry(part, send));
  }

  private static boolean isEntry(JsonTree tree, Send send) {
    List<Long> numbers = new ArrayList<>();
    tree.elements().forEach(element -> element.integer().ifPresent(numbers::add));
    return numbers.size() == 2
        && numbers.remove(Long.valueOf(send.offset()))
        && numbers.contains(send.entry().message());
  }

  private static boolean hasElement(JsonTree container, long number) {
    return container.elements().stream().anyMatch(element -> element.isInteger(number));
  }

  /** Returns the latest commit of the very offset that a write proposes, if one came before. */
  Optional<Commit> commitBehind(StoreCall write, String key) {
    JsonTree proposal = write.proposal();
    return history.commitsOf(key).stream()
        .filter(commit -> commit.call().request().id() < write.request().id())
        .filter(commit -> proposal.isInteger(commit.offset()))
        .reduce((earlier, later) -> later);
  }

  /** Returns whether a call reads a key that no node tries to write in the whole run. */
  boolean readsUnusedKey(StoreCall call) {
    return call.isRead() && !writtenLocations.contains(call.location());
  }

  /**
   * Returns whether a node's messages about one log can be attributed to a call. They can if every
   * other call about that log, which the node was serving meanwhile, asked for the same.
   */
  boolean hadNoRival(ClientCall call, String key) {
    String arguments = argumentsFor(call, key);
    return record.concurrentCalls(call).stream()
        .map(other -> argumentsFor(other, key))
        .allMatch(other -> other.isEmpty() || other.equals(arguments));
  }

  /** Returns what a call asks of one log, or an empty text if it does not concern that log. */
  private static String argumentsFor(ClientCall call, String key) {
    JsonTree body = call.body();
    JsonTree offset = body.get("offsets").get(key);
    boolean namesKey =
        body.get("key").text().equals(key)
            || !offset.isMissing()
            || body.get("keys").elements().stream().anyMatch(name -> name.text().equals(key));
    return namesKey ? call.type() + " " + offset : "";
  }

  /** Finds that a handler looked for some data under another key than the one that holds it. */
  Optional<Finding> findWrongKey(String data, StoreCall write, String key, ClientCall reader) {
    List<StoreCall> calls = callsFor(key, reader);
    if (calls.isEmpty() || calls.stream().anyMatch(write::hasSameLocation)) {
      return Optional.empty();
    }
    StoreCall last = calls.get(calls.size() - 1);
    if (!readsUnusedKey(last) || !hadNoRival(reader, key)) {
      return Optional.empty();
    }
    boolean isOtherOffset = last.keyNumbers().size() == 2 && write.keyNumbers().size() == 2;
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_RETURNED,
                ("%s stored %s at %s, but the %s handler of %s looked at %s, which no node"
                        + " ever writes.")
                    .formatted(
                        write.node(),
                        data,
                        write.location(),
                        reader.type(),
                        reader.node(),
                        last.location()))
            .withRemedy(
                "The handler that writes and the handler that reads must use the same store and"
                    + " build the same key."
                    + (isOtherOffset
                        ? " Clients poll from offset 0, even if the first entry has another offset."
                        : ""))
            .citing(write.request())
            .citing(last.messages()));
  }
}
