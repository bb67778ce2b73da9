package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a node that receives the writes of its peers' transactions, but never returns any. */
record IgnoredReplicationRule(RunRecord record, ValueSearch search) {
  /** The number of reads for which the rule searches the messages. */
  private static final int SAMPLED_READS = 12;

  /** The fewest delivered writes that a node must have ignored. */
  private static final int MIN_IGNORED = 3;

  /** A read that does not show the latest write of its key, which another node acknowledged. */
  private record Miss(ClientCall reader, ClientValue value) {}

  Optional<Finding> find() {
    // A node that has lost the writes in a kill has not ignored them.
    return record.transcript().kills().isEmpty()
        ? Finding.firstAmong(List.copyOf(record.nodes()), this::check)
        : Optional.empty();
  }

  private Optional<Finding> check(String node) {
    List<Miss> misses = new ArrayList<>();
    Map<Integer, ClientValue> latestWrites = new HashMap<>();
    for (ClientCall call : record.successfulCalls("txn")) {
      ClientValue.writtenBy(call).forEach(value -> latestWrites.put(value.key(), value));
      if (!call.node().equals(node)) {
        continue;
      }
      if (!search.foreignValuesOf(call).isEmpty()) {
        return Optional.empty();
      }
      for (TransactionStep step : TransactionStep.requestedBy(call)) {
        Optional.ofNullable(latestWrites.get(step.key()))
            .filter(value -> step.isRead())
            .filter(value -> search.writerOf(value).filter(w -> !w.node().equals(node)).isPresent())
            .ifPresent(value -> misses.add(new Miss(call, value)));
      }
    }
    List<Finding> findings =
        misses.subList(Math.max(0, misses.size() - SAMPLED_READS), misses.size()).stream()
            .flatMap(miss -> findDelivery(miss).map(carrier -> describe(miss, carrier)).stream())
            .toList();
    return findings.stream().findFirst().filter(unused -> findings.size() >= MIN_IGNORED);
  }

  private Optional<TracedMessage> findDelivery(Miss miss) {
    return search
        .carriersOf(miss.value)
        .filter(message -> record.isBetweenNodes(message) && !message.isReply())
        .filter(message -> message.dest().equals(miss.reader.node()))
        .filter(message -> message.arrivedNanos() < miss.reader.startNanos())
        .findFirst();
  }

  private static Finding describe(Miss miss, TracedMessage carrier) {
    String claim =
        ("%s receives its peers' writes in %s messages, but none of its reads ever returned a value"
                + " that was written at another node.")
            .formatted(miss.reader.node(), carrier.type());
    return Finding.of(Mistake.VALUE_NOT_RETURNED, claim)
        .withRemedy(
            ("Look at the handler of %s: does it run, decode the writes, and store them in the map"
                    + " that reads use, under keys of the same type? %s")
                .formatted(carrier.type(), Remedies.DECODE))
        .citing(carrier.withReply())
        .citing(miss.reader.reply());
  }
}
