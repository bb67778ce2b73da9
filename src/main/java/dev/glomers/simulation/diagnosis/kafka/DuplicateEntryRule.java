package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds a message that a log holds at two offsets, and the step that added it again. */
record DuplicateEntryRule(
    RunRecord record, LogHistory history, LogStore store, ValueSearch search) {
  Optional<Finding> find() {
    Map<Send, Batch> duplicates = findDuplicates();
    return duplicates.entrySet().stream()
        .findFirst()
        .map(first -> explain(first.getKey(), first.getValue(), duplicates.keySet()));
  }

  /** Returns the sends whose message one poll shows at its own offset and at an unclaimed one. */
  private Map<Send, Batch> findDuplicates() {
    Set<List<Object>> claimed = new HashSet<>();
    history.allSends().forEach(send -> claimed.add(List.of(send.key(), send.offset())));
    Map<Send, Batch> duplicates = new LinkedHashMap<>();
    for (Batch batch : history.batches()) {
      Map<Long, Long> offsetsByMessage = new HashMap<>();
      for (Entry entry : batch.entries()) {
        Long other = offsetsByMessage.put(entry.message(), entry.offset());
        if (other != null
            && other != entry.offset()
            && !(claimed.contains(List.<Object>of(batch.key(), other))
                && claimed.contains(List.<Object>of(batch.key(), entry.offset())))) {
          history
              .sendOf(batch.key(), entry.message())
              .ifPresent(send -> duplicates.putIfAbsent(send, batch));
        }
      }
    }
    return duplicates;
  }

  private Finding explain(Send send, Batch batch, Set<Send> all) {
    Finding finding =
        Finding.of(
                Mistake.APPLIED_TWICE,
                "A poll at %s shows %s twice, although it was sent once."
                    .formatted(batch.node(), send))
            .citing(send.call().messages())
            .citing(batch.toEvent());
    if (all.size() > 1 && all.stream().allMatch(each -> history.positionOf(each) == 0)) {
      return finding
          .and("That happens only to the first message of a key.")
          .withRemedy(
              "Create a new log empty. It seems to start with the message and append it too.");
    }
    Optional<StoreCall> write = store.writeOf(send);
    if (write.isPresent()) {
      return finding
          .withRemedy(
              "Store a message once. After a refused cas, build the new contents afresh from what"
                  + " you read, and leave the loop as soon as a cas succeeds.")
          .citing(write.get().request());
    }
    Map<String, TracedMessage> firstByReceiver = new HashMap<>();
    for (TracedMessage copy :
        search.carriersOf(send.value()).filter(record::isBetweenNodes).toList()) {
      if (copy.isReply() || copy.arrivedNanos() > batch.call().endNanos()) {
        continue;
      }
      TracedMessage earlier = firstByReceiver.putIfAbsent(copy.dest(), copy);
      if (earlier != null) {
        return finding
            .and("%s had received it twice from its peers.".formatted(copy.dest()))
            .withRemedy(
                "A request that is retried or passed on can arrive again. Give it an id or its"
                    + " offset, and append it only once.")
            .citing(earlier, copy);
      }
    }
    return finding.withRemedy(
        "Append a message once. Check whether a node appends it both when it passes it on and when"
            + " it receives it back.");
  }
}
