package dev.glomers.workload.kafka;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.workload.Findings;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks sends: no poll may return a message whose send was refused, and the messages that one
 * client sends to one key must get ascending offsets.
 */
record SendCheck(KafkaHistory history, Findings findings) {
  /**
   * The earlier sends of one client process.
   *
   * @param lastByKey for each key, the latest message of this process whose offset is known
   * @param keysTrackedByMaelstrom the keys for which Maelstrom's checker still remembers that
   *     message; it forgets a key whenever the client assigns itself keys that do not include it
   */
  private record EarlierSends(
      Map<Integer, Observation> lastByKey, Set<Integer> keysTrackedByMaelstrom) {}

  void run() {
    Map<Integer, EarlierSends> earlierSendsByProcess = new HashMap<>();
    for (Operation operation : history.assignsAndSends()) {
      EarlierSends earlierSends =
          earlierSendsByProcess.computeIfAbsent(
              operation.process(), unused -> new EarlierSends(new HashMap<>(), new HashSet<>()));
      if (operation.request() instanceof Assign assign) {
        earlierSends.keysTrackedByMaelstrom().retainAll(assign.keys());
      } else if (operation.request() instanceof Send send) {
        Optional<Observation> observation = history.log(send.key()).observationOf(send.msg());
        if (observation.isEmpty()) {
          continue;
        }
        if (operation.outcome() == Outcome.FAIL) {
          reportRefusedSend(send.key(), observation.get());
        } else {
          checkOrder(send.key(), observation.get(), earlierSends);
        }
      }
    }
  }

  private void reportRefusedSend(int key, Observation polled) {
    boolean maelstromMisses = !history.maelstromLog(key).wasPolled(polled.message());
    findings.add(
        KafkaAnomalies.G1A, maelstromMisses, new KafkaEvidence.RefusedButPolled(key, polled));
  }

  /** Compares a message with the same client's previous message, and then remembers it instead. */
  private void checkOrder(int key, Observation current, EarlierSends earlierSends) {
    Observation previous = earlierSends.lastByKey().put(key, current);
    if (previous != null && current.offset() < previous.offset()) {
      KeyLog maelstromLog = history.maelstromLog(key);
      boolean maelstromFinds =
          earlierSends.keysTrackedByMaelstrom().contains(key)
              && maelstromLog.observationOf(previous.message()).isPresent()
              && maelstromLog.observationOf(current.message()).isPresent();
      Evidence evidence = new KafkaEvidence.NonmonotonicSend(key, previous, current);
      findings.add(KafkaAnomalies.NONMONOTONIC_SEND, !maelstromFinds, evidence);
    }
    earlierSends.keysTrackedByMaelstrom().add(key);
  }
}
