package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains lists that are built wrongly: backwards, from one append only, or with repetitions. */
record ListRules(RunRecord record, ValueSearch search) {
  /** The fewest observations from which the rules conclude that something happens always. */
  private static final int MIN_OBSERVATIONS = 3;

  private record Read(ClientCall call, int key, List<Integer> values) {}

  Optional<Finding> find() {
    List<Read> reads = new ArrayList<>();
    for (ClientCall call : record.successfulCalls("txn")) {
      TransactionStep.returnedBy(call).stream()
          .filter(step -> step.isRead() && !step.values().isEmpty())
          .forEach(step -> reads.add(new Read(call, step.key(), step.values())));
    }
    return Finding.first(
        () -> findSingleElements(reads),
        () -> findReversal(reads),
        () ->
            reads.stream()
                .filter(read -> new HashSet<>(read.values).size() < read.values.size())
                .findFirst()
                .flatMap(read -> findRepetition(read, reads)));
  }

  /** Finds that no list has two elements, although the keys are appended to again. */
  private Optional<Finding> findSingleElements(List<Read> reads) {
    if (reads.stream().anyMatch(read -> read.values.size() > 1)) {
      return Optional.empty();
    }
    List<Read> overwritten =
        reads.stream().filter(read -> followsOwnAppend(read) && read.values.get(0) > 1).toList();
    boolean keepsState =
        reads.stream()
            .anyMatch(read -> writerOf(read, 0).filter(w -> w.precedes(read.call)).isPresent());
    if (overwritten.size() < MIN_OBSERVATIONS || !keepsState) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.OVERWRITES_NEWER_VALUE,
                "None of the %d lists that were read has more than one element: each append replaces the list."
                    .formatted(reads.size()))
            .withRemedy(
                "An append must extend the key's list, and not replace it. Check that it finds the"
                    + " old list. "
                    + Remedies.DECODE)
            .citing(overwritten.get(0).call.messages()));
  }

  private boolean followsOwnAppend(Read read) {
    return writerOf(read, 0).filter(read.call::equals).isPresent();
  }

  private Optional<Finding> findReversal(List<Read> reads) {
    List<Read> reversed = new ArrayList<>();
    for (Read read : reads) {
      for (int i = 0; i + 1 < read.values.size(); i++) {
        Optional<ClientCall> left = writerOf(read, i);
        Optional<ClientCall> right = writerOf(read, i + 1);
        if (left.isEmpty() || right.isEmpty() || left.get().precedes(right.get())) {
          return Optional.empty();
        }
        if (right.get().precedes(left.get())) {
          reversed.add(read);
        }
      }
    }
    if (reversed.size() < MIN_OBSERVATIONS) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(Mistake.GARBLED_VALUE, "Every list has its newest element first.")
            .withRemedy("Add an element at the end of its list.")
            .citing(reversed.get(0).call.reply()));
  }

  /** Explains the first element that a list has twice, by what its transaction went through. */
  private Optional<Finding> findRepetition(Read read, List<Read> reads) {
    Set<Integer> seen = new HashSet<>();
    int index = 0;
    while (seen.add(read.values.get(index))) {
      index++;
    }
    ClientValue value = new ClientValue(read.key, read.values.get(index));
    return search
        .writerOf(value)
        .flatMap(
            writer ->
                Finding.first(
                    () ->
                        findRepeatedAttempt(writer).filter(unused -> allRepeatedWereRefused(reads)),
                    () -> findRepeatedDelivery(value, read.call)))
        .map(
            finding ->
                finding.after("A list has %s twice.".formatted(value)).citing(read.call.reply()));
  }

  /** Returns whether each element that any list repeats had met a refused cas. */
  private boolean allRepeatedWereRefused(List<Read> reads) {
    Set<ClientValue> repeated = new HashSet<>();
    for (Read read : reads) {
      Set<Integer> seen = new HashSet<>();
      read.values.stream()
          .filter(value -> !seen.add(value))
          .forEach(value -> repeated.add(new ClientValue(read.key, value)));
    }
    return repeated.stream()
        .flatMap(value -> search.writerOf(value).stream())
        .allMatch(
            writer -> record.storeCallsDuring(writer).stream().anyMatch(StoreCall::isRefusedCas));
  }

  private Optional<Finding> findRepeatedAttempt(ClientCall writer) {
    List<StoreCall> attempts =
        record.storeCallsDuring(writer).stream()
            .filter(call -> call.request().hasType("cas"))
            .toList();

    return attempts.stream()
        .filter(cas -> cas.isRefusedCas() && !cas.equals(attempts.get(attempts.size() - 1)))
        .findFirst()
        .map(
            cas ->
                Finding.of(
                        Mistake.APPLIED_TWICE,
                        "While its transaction ran, the store had refused a cas, and %s had tried again."
                            .formatted(writer.node()))
                    .withRemedy(
                        "A retry must not build on the failed attempt. Work on a deep copy of the"
                            + " state, and do not repeat appends that are stored already.")
                    .citing(writer.request())
                    .citing(cas.messages()));
  }

  private Optional<Finding> findRepeatedDelivery(ClientValue value, ClientCall reader) {
    boolean wasWrittenHere =
        search.writerOf(value).filter(writer -> writer.node().equals(reader.node())).isPresent();
    List<TracedMessage> copies =
        search
            .carriersOf(value)
            .filter(message -> record.isBetweenNodes(message) && !message.isReply())
            .filter(message -> message.dest().equals(reader.node()))
            // Raft repeats entries without harm.
            .filter(message -> RaftMessage.parse(message, Optional.empty()).isEmpty())
            .filter(message -> message.arrivedNanos() <= reader.endNanos())
            .limit(2)
            .toList();
    if (copies.size() + (wasWrittenHere ? 1 : 0) < 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.APPLIED_TWICE,
                "%s had received that append more than once.".formatted(reader.node()))
            .withRemedy(
                "An append is not idempotent. Give each transaction or log entry an id, and apply"
                    + " it once on each node, also on the node that began it.")
            .citing(copies));
  }

  private Optional<ClientCall> writerOf(Read read, int index) {
    return search.writerOf(new ClientValue(read.key, read.values.get(index)));
  }
}
