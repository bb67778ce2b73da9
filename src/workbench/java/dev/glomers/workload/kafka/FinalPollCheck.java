package dev.glomers.workload.kafka;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.kafka.KafkaHistory.KnownOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each client's final polls reach the end of every log. It finds {@code unreached}, and
 * also {@code unreplicated} if the client's node seems to know nothing of its peers' messages.
 */
final class FinalPollCheck {
  private final KafkaHistory history;
  private final List<PollReply> pollReplies;
  private final Findings findings;

  /** The nodes whose replication has been examined, which needs a scan of all polls. */
  private final Set<String> examinedNodes = new HashSet<>();

  private record PolledMessage(int key, int message) {}

  FinalPollCheck(KafkaHistory history, List<PollReply> pollReplies, Findings findings) {
    this.history = history;
    this.pollReplies = pollReplies;
    this.findings = findings;
  }

  /** Runs the check. Only the nodes for which the faults ended define a log's end. */
  void run(EndState endState) {
    Map<Integer, KnownOffset> endByKey = new TreeMap<>();
    for (KnownOffset known : history.knownOffsets()) {
      if (!known.operation().isFinal() && endState.isAtCoreNode(known.operation())) {
        endByKey.merge(
            known.key(), known, (end, next) -> next.offset() > end.offset() ? next : end);
      }
    }
    highestFinalOffsetsByThread()
        .forEach(
            (thread, reachedByKey) -> {
              for (KnownOffset end : endByKey.values()) {
                Long reached = reachedByKey.get(end.key());
                if (reached == null || reached < end.offset()) {
                  reportUnreached(thread, reached, end);
                }
              }
            });
  }

  private void reportUnreached(int thread, @Nullable Long reached, KnownOffset end) {
    Operation lastPoll = Objects.requireNonNull(history.lastFinalOperationByThread().get(thread));
    Observation next =
        history
            .log(end.key())
            .firstBetween(reached == null ? -1 : reached, end.offset() + 1)
            .orElse(null);
    Evidence evidence = new KafkaEvidence.Unreached(lastPoll, reached, next, end);
    findings.add(KafkaAnomalies.UNREACHED, evidence);
    String node = lastPoll.node();
    if (examinedNodes.add(node) && sharesNoMessageWithPeers(node)) {
      findings.add(KafkaAnomalies.UNREPLICATED, evidence);
    }
  }

  /**
   * Returns whether other nodes have returned messages, and this node none of those. Any one
   * message may be late, so a single shared message shows that a node replicates.
   */
  private boolean sharesNoMessageWithPeers(String node) {
    Set<PolledMessage> own = new HashSet<>();
    Set<PolledMessage> ofPeers = new HashSet<>();
    for (PollReply reply : pollReplies) {
      Set<PolledMessage> messages = reply.node().equals(node) ? own : ofPeers;
      for (PollReply.Batch batch : reply.batches()) {
        batch
            .entries()
            .forEach(entry -> messages.add(new PolledMessage(batch.key(), entry.message())));
      }
    }
    return !ofPeers.isEmpty() && own.stream().noneMatch(ofPeers::contains);
  }

  /**
   * Returns, for each client thread that has final operations in Maelstrom's history, the highest
   * offset of each key that those operations returned.
   */
  private Map<Integer, Map<Integer, Long>> highestFinalOffsetsByThread() {
    Map<Integer, Map<Integer, Long>> offsetsByThread = new TreeMap<>();
    history
        .lastFinalOperationByThread()
        .keySet()
        .forEach(thread -> offsetsByThread.put(thread, new HashMap<>()));
    history.knownOffsets().forEach(known -> addIfFinal(known, offsetsByThread));
    // A node that refuses the commit after a poll has shown the poll's messages nevertheless.
    for (PolledBatch poll : history.uncommittedBatches()) {
      Operation operation = poll.operation();
      if (operation != null) {
        addIfFinal(
            new KnownOffset(operation, poll.key(), poll.batch().highestOffset()), offsetsByThread);
      }
    }
    offsetsByThread.keySet().removeIf(history::hasLostFinalKeys);
    return offsetsByThread;
  }

  private static void addIfFinal(
      KnownOffset known, Map<Integer, Map<Integer, Long>> offsetsByThread) {
    Operation operation = known.operation();
    if (operation.isFinal() && operation.isOfMaelstrom()) {
      Objects.requireNonNull(offsetsByThread.get(operation.thread()))
          .merge(known.key(), known.offset(), Math::max);
    }
  }
}
