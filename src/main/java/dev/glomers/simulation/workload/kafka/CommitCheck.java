package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.simulation.workload.kafka.OffsetListing.Bounds;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the committed offsets that nodes list against the commits and polls of the clients.
 * Maelstrom's clients request these offsets and ignore the reply, so Maelstrom finds none of these
 * anomalies. {@link KafkaChecker} defines them.
 */
record CommitCheck(KafkaHistory history, Findings findings) {
  /**
   * Runs the checks.
   *
   * @param requiredAtEnd for each key, the committed offset that every node must have reached when
   *     the final operations begin
   */
  void run(Map<Integer, Long> requiredAtEnd) {
    List<Operation> listings = history.offsetListings();
    List<Operation> listingsByArrival =
        listings.stream().sorted(Comparator.comparingInt(Operation::completion)).toList();
    listingsByArrival.forEach(this::checkBounds);
    for (Operation operation : listings) {
      // An assignment lists offsets too, but only the final operations use ListCommitted.
      if (operation.request() instanceof ListCommitted) {
        checkNoCommitLost(operation, requiredAtEnd);
      }
    }
    listingsByArrival.forEach(this::checkNoMessageSkipped);
  }

  private void checkBounds(Operation operation) {
    OffsetListing listing = operation.result(OffsetListing.class);
    for (Bounds bounds : listing.bounds()) {
      int key = bounds.key();
      Long listed = listing.offsets().get(key);
      Long min = bounds.min();
      Long max = bounds.max();
      // 0 is always allowed, because a node whose offsets begin at 1 may list 0 for "no commit".
      // If its offsets begin at 0, checkNoMessageSkipped finds the message that this 0 hides.
      if (listed != null && listed > (max == null ? 0 : max)) {
        findings.add("commit-beyond", new KafkaEvidence.CommitBeyond(operation, key, listed, max));
      } else if (min != null && (listed == null || listed < min)) {
        findings.add(
            "commit-went-back", new KafkaEvidence.CommitWentBack(operation, key, listed, min));
      }
    }
  }

  private void checkNoCommitLost(Operation operation, Map<Integer, Long> requiredOffsets) {
    Map<Integer, Long> offsets = operation.result(OffsetListing.class).offsets();
    requiredOffsets.forEach(
        (key, required) -> {
          Long listed = offsets.get(key);
          if (listed == null || listed < required) {
            findings.add(
                "lost-commit", new KafkaEvidence.LostCommit(operation, key, listed, required));
          }
        });
  }

  private void checkNoMessageSkipped(Operation operation) {
    OffsetListing listing = operation.result(OffsetListing.class);
    for (Map.Entry<Integer, Long> committed : listing.offsets().entrySet()) {
      int key = committed.getKey();
      long listed = committed.getValue();
      if (key >= history.logs().size()) {
        continue; // No client has used this key.
      }
      Optional<Observation> skipped =
          history.log(key).firstUnpolled(listed, listing.pollRepliesBefore());
      if (skipped.isPresent()) {
        findings.add(
            "commit-skip", new KafkaEvidence.CommitSkip(operation, key, listed, skipped.get()));
      }
    }
  }
}
