package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.Symptoms;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.transaction.Cycle;
import dev.glomers.simulation.workload.transaction.ReadEvidence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains reads that contradict their own transaction, or that saw an unfinished transaction. */
record IsolationRules(RunRecord record, ValueSearch search) {
  private static final String LOCK_REMEDY =
      "Run each transaction, and apply each replicated one, as a whole under one lock.";

  /**
   * A read that follows a write to the same key in the same transaction.
   *
   * @param returned the value that the read returned, or the last element of the returned list
   * @param listLacksWrite whether the read returned a list that does not contain the write at all
   */
  private record ReadOfOwnWrite(
      ClientCall call, ClientValue written, Optional<Long> returned, boolean listLacksWrite) {
    boolean isRight() {
      return returned.filter(value -> value == written.value()).isPresent();
    }
  }

  /** Finds that no read in the whole run has a result, although the nodes acknowledged writes. */
  Optional<Finding> findEmptyReads() {
    List<ClientCall> calls = record.successfulCalls("txn");
    if (calls.stream().anyMatch(call -> !ClientValue.returnedBy(call).isEmpty())) {
      return Optional.empty();
    }
    return readsOfOwnWrites().stream()
        .findFirst()
        .map(
            read ->
                Finding.of(
                        Mistake.VALUE_NOT_RETURNED,
                        "No read ever returned a value, not even one that its own transaction had"
                            + " just written.")
                    .withRemedy(
                        "Store each write, and put the result of each read into the reply's copy of"
                            + " the transaction. In Go, a range loop yields copies of the steps.")
                    .citing(read.call.messages()));
  }

  Optional<Finding> find(Anomaly anomaly, List<ClientCall> calls) {
    if (anomaly.evidence() instanceof ReadEvidence.NeverWritten read && calls.size() == 1) {
      return findPlaceholder(read.value(), calls.get(0));
    }
    if (anomaly.evidence() instanceof ReadEvidence.IntermediateRead read && calls.size() == 2) {
      return findIntermediateValue(
          new ClientValue(read.read().key(), read.value()), calls.get(0), calls.get(1));
    }
    return switch (anomaly.kind()) {
      case "internal" -> findMissedOwnWrite();
      case "future-read" ->
          calls.stream()
              .findFirst()
              .filter(call -> readsAlwaysSeeLaterWrites())
              .map(IsolationRules::writesBeforeReads);
      default ->
          anomaly.evidence() instanceof Cycle || anomaly.kind().equals("lost-update")
              ? findInterleaving(anomaly, calls)
              : Optional.empty();
    };
  }

  /** Finds a value that no client writes, and that a node returns for a key that it lacks. */
  private Optional<Finding> findPlaceholder(int value, ClientCall call) {
    if (value > 0) {
      return Optional.empty();
    }
    boolean returnsRealValues =
        record.successfulCalls("txn").stream()
            .flatMap(other -> ClientValue.returnedBy(other).stream())
            .anyMatch(returned -> returned.value() > 0);
    return Optional.of(
        Finding.of(
                Mistake.GARBLED_VALUE,
                "%s returned %d for a key, but no client writes %d."
                    .formatted(call.node(), value, value))
            .and(
                returnsRealValues ? "" : "No read ever returned a value that a client had written.")
            .withRemedy(
                returnsRealValues
                    ? "Return null for a key that has no value."
                    : "Check that the result of a read reaches the reply (in Go, a range loop"
                        + " yields copies), and how a read looks its key up. Return null for a"
                        + " missing key.")
            .citing(call.messages()));
  }

  private List<ReadOfOwnWrite> readsOfOwnWrites() {
    List<ReadOfOwnWrite> reads = new ArrayList<>();
    for (ClientCall call : record.successfulCalls("txn")) {
      Map<Long, Long> written = new HashMap<>();
      for (JsonTree step : call.result("txn").elements()) {
        long key = step.get(1).integer().orElse(-1L);
        JsonTree value = step.get(2);
        if (!step.get(0).text().equals("r")) {
          written.put(key, value.integer().orElse(-1L));
        } else if (written.containsKey(key)) {
          JsonTree last = value.isArray() ? value.get(value.elements().size() - 1) : value;
          reads.add(
              new ReadOfOwnWrite(
                  call,
                  new ClientValue((int) key, written.get(key).intValue()),
                  last.integer(),
                  value.isArray()
                      && value.elements().stream()
                          .noneMatch(
                              element ->
                                  element
                                      .integer()
                                      .equals(Optional.ofNullable(written.get(key))))));
        }
      }
    }
    return reads;
  }

  private Optional<Finding> findMissedOwnWrite() {
    List<ReadOfOwnWrite> reads = readsOfOwnWrites();
    List<ReadOfOwnWrite> wrong = reads.stream().filter(read -> !read.isRight()).toList();
    if (wrong.isEmpty()) {
      return Optional.empty();
    }
    ReadOfOwnWrite first = wrong.get(0);
    String claim =
        "A transaction at %s wrote %s, but its next read of that key gave %s."
            .formatted(
                first.call.node(),
                first.written,
                first.returned.map(String::valueOf).orElse("no value"));
    if (wrong.size() == reads.size() && reads.size() > 1) {
      return Optional.of(
          Finding.of(Mistake.STEPS_OUT_OF_ORDER, claim)
              .and(
                  ("None of the %d reads that followed a write of their own transaction"
                          + " saw that write.")
                      .formatted(reads.size()))
              .withRemedy(
                  "Carry out the steps in their order, and not all reads first. If writes wait in a"
                      + " buffer until the commit, a read must look into that buffer first.")
              .citing(first.call.messages()));
    }
    return interferingWriter(first)
        .filter(writer -> wrong.stream().allMatch(read -> interferingWriter(read).isPresent()))
        .map(
            writer ->
                Finding.of(Mistake.NOT_ISOLATED, claim)
                    .and(
                        "A transaction that ran at the same time had written that value in"
                            + " between.")
                    .withRemedy(LOCK_REMEDY + " With a store, buffer the writes until the end.")
                    .citing(first.call.messages())
                    .citing(writer.request()));
  }

  /** Returns the concurrent transaction whose write a read saw on top of its own. */
  private Optional<ClientCall> interferingWriter(ReadOfOwnWrite read) {
    return read.returned
        .flatMap(value -> search.writerOf(new ClientValue(read.written.key(), value.intValue())))
        .filter(
            writer ->
                !read.listLacksWrite
                    && !record.consultedPeer(read.call)
                    && !writer.equals(read.call)
                    && writer.overlaps(read.call));
  }

  /**
   * Returns whether each read that precedes a write of its key in a transaction sees that write.
   */
  private boolean readsAlwaysSeeLaterWrites() {
    for (ClientCall call : record.successfulCalls("txn")) {
      List<JsonTree> steps = call.body().get("txn").elements();
      List<ClientValue> returned = ClientValue.returnedBy(call);
      for (int i = 0; i + 1 < steps.size(); i++) {
        String key = steps.get(i).get(1).text();
        List<Long> later =
            steps.stream()
                .skip(i + 1)
                .filter(step -> step.get(1).text().equals(key))
                .flatMap(step -> step.get(2).integer().stream())
                .toList();
        if (steps.get(i).get(0).text().equals("r")
            && !later.isEmpty()
            && !returned.contains(
                new ClientValue(Integer.parseInt(key), later.get(later.size() - 1).intValue()))) {
          return false;
        }
      }
    }
    return true;
  }

  private static Finding writesBeforeReads(ClientCall call) {
    return Finding.of(
            Mistake.STEPS_OUT_OF_ORDER,
            "Reads at %s return values that their own transaction writes only in a later step."
                .formatted(call.node()))
        .withRemedy(
            "Carry out the steps in their order and only once, and copy a list before you put it"
                + " into the reply.")
        .citing(call.messages());
  }

  /** Explains a read of a value that its writer replaced within the same transaction. */
  private Optional<Finding> findIntermediateValue(
      ClientValue value, ClientCall reader, ClientCall writer) {
    ClientValue last =
        ClientValue.writtenBy(writer).stream()
            .filter(other -> other.key() == value.key())
            .reduce((earlier, later) -> later)
            .orElseThrow();
    if (ClientValue.returnedBy(reader).contains(last)) {
      return Optional.empty(); // The list has both values, and only their order is wrong.
    }
    String claim =
        "%s read %s, an intermediate value: its transaction went on to write %d."
            .formatted(reader.node(), value, last.value());
    Optional<TracedMessage> alone =
        search
            .carriersOf(value)
            .filter(
                message ->
                    message.src().equals(writer.node())
                        && message.hasArrived()
                        && !last.isIn(message)
                        && (message.isToStore() || message.dest().equals(reader.node())))
            .findFirst();
    Optional<Finding> finding = Optional.empty();
    if (alone.isPresent()) {
      finding =
          Optional.of(
              Finding.of(Mistake.NOT_ISOLATED, claim)
                  .and(
                      "%s had sent the value to %s without the later one."
                          .formatted(writer.node(), alone.get().dest()))
                  .withRemedy(
                      "Buffer a transaction's writes, and publish only the last write of each key,"
                          + " once the transaction is complete.")
                  .citing(alone.get()));
    } else if (reader.node().equals(writer.node())
        && reader.overlaps(writer)
        && !record.consultedPeer(writer)
        && intermediateValuesAreBrief()) {
      finding =
          Optional.of(
              Finding.of(Mistake.NOT_ISOLATED, claim)
                  .and("The two transactions ran on that node at the same time.")
                  .withRemedy(LOCK_REMEDY));
    }
    return finding.map(found -> found.citing(writer.request(), reader.reply()));
  }

  /** Returns whether no read sees an intermediate value after its transaction has been answered. */
  private boolean intermediateValuesAreBrief() {
    for (ClientCall reader : record.successfulCalls("txn")) {
      List<ClientValue> returned = ClientValue.returnedBy(reader);
      for (ClientValue value : returned) {
        boolean isIncomplete =
            search.writerOf(value).filter(writer -> writer.precedes(reader)).stream()
                .flatMap(writer -> ClientValue.writtenBy(writer).stream())
                .anyMatch(
                    later ->
                        later.key() == value.key()
                            && later.value() > value.value()
                            && !returned.contains(later));
        if (isIncomplete) {
          return false;
        }
      }
    }
    return true;
  }

  /** Finds transactions that conflict only because their steps ran in between each other's. */
  private Optional<Finding> findInterleaving(Anomaly anomaly, List<ClientCall> calls) {
    boolean allOverlap =
        calls.size() > 1
            && calls.stream()
                .allMatch(
                    call ->
                        calls.stream()
                            .anyMatch(other -> !other.equals(call) && other.overlaps(call)));
    if (!allOverlap || !record.peerMessages().isEmpty()) {
      return Optional.empty();
    }
    Finding finding;
    if (record.storeCalls().isEmpty()
        && calls.stream().map(ClientCall::node).distinct().count() == 1) {
      finding =
          Finding.of(
                  Mistake.NOT_ISOLATED,
                  "%s ran these transactions at the same time, and their steps were interleaved."
                      .formatted(calls.get(0).node()))
              .withRemedy(LOCK_REMEDY);
    } else if (storesEachKeyAlone()) {
      finding =
          Finding.of(
                  Mistake.NOT_ISOLATED,
                  "These transactions ran at the same time. The nodes read and write each key in"
                      + " the store on its own, so nothing keeps their steps apart.")
              .withRemedy(
                  "A store is atomic only for one key. Commit a whole transaction with one cas, for"
                      + " example on a root that points to all values.");
    } else {
      return Optional.empty();
    }
    return Optional.of(finding.withDetails(Symptoms.linesOf(anomaly)));
  }

  /** Returns whether every change in the stores holds a client's value under that value's key. */
  private boolean storesEachKeyAlone() {
    List<StoreCall> changes = record.storeCalls().stream().filter(StoreCall::changedValue).toList();
    return !changes.isEmpty()
        && changes.stream()
            .allMatch(
                change -> {
                  List<Integer> key = Numbers.in(change.access().key().toString());
                  List<Integer> values = Numbers.in(change.valueAfter().toString());
                  return key.size() == 1
                      && !values.isEmpty()
                      && search
                          .writerOf(new ClientValue(key.get(0), values.get(values.size() - 1)))
                          .filter(writer -> writer.spans(change.request()))
                          .isPresent();
                });
  }
}
