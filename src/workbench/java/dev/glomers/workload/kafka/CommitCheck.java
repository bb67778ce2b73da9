package dev.glomers.workload.kafka;

import dev.glomers.history.Operation;
import dev.glomers.workload.Findings;
import dev.glomers.workload.kafka.KafkaHistory.KnownOffset;
import dev.glomers.workload.kafka.KafkaWorkload.CommitLower;
import dev.glomers.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.workload.kafka.KafkaWorkload.Poll;
import dev.glomers.workload.kafka.OffsetListing.Bounds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the committed offsets that nodes list against the commits and polls of the clients.
 * Maelstrom's clients request these offsets and ignore the reply, so Maelstrom finds none of these
 * anomalies.
 */
final class CommitCheck {
  /** A committed offset of a key. */
  private record Commit(int key, long offset) {}

  private final KafkaHistory history;
  private final Findings findings;

  /** The result of {@link #indexConfirmations}, or null until an anomaly needs it. */
  private @Nullable Map<Commit, List<Operation>> confirmations;

  CommitCheck(KafkaHistory history, Findings findings) {
    this.history = history;
    this.findings = findings;
  }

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
    checkCommitsAreKept(listings);
  }

  private void checkBounds(Operation operation) {
    OffsetListing listing = operation.result(OffsetListing.class);
    for (Bounds bounds : listing.bounds()) {
      int key = bounds.key();
      Long listed = listing.offsets().get(key);
      Long min = bounds.min();
      Long max = bounds.max();
      // A client resumes at the listed offset, so the offset after the commit is allowed too. For a
      // key without a commit, only checkNoMessageSkipped can tell which offsets are too high.
      if (listed != null && max != null && listed - 1 > max) {
        findings.add(
            KafkaAnomalies.COMMIT_BEYOND,
            new KafkaEvidence.CommitBeyond(operation, key, listed, max));
      } else if (min != null && (listed == null || listed < min)) {
        Operation earlier =
            firstToConfirm(key, min, other -> other.node().equals(operation.node()));
        findings.add(
            KafkaAnomalies.COMMIT_WENT_BACK,
            new KafkaEvidence.CommitWentBack(
                operation, key, listed, min, earlier, lastToCommit(key, listed, operation)));
      }
    }
  }

  private void checkNoCommitLost(Operation operation, Map<Integer, Long> requiredOffsets) {
    Map<Integer, Long> offsets = operation.result(OffsetListing.class).offsets();
    requiredOffsets.forEach(
        (key, required) -> {
          Long listed = offsets.get(key);
          if (listed == null || listed < required) {
            Operation commit =
                firstToConfirm(key, required, other -> other.request() instanceof Poll);
            findings.add(
                KafkaAnomalies.LOST_COMMIT,
                new KafkaEvidence.LostCommit(
                    operation,
                    key,
                    listed,
                    required,
                    commit,
                    lastToCommit(key, listed, operation)));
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
          history.log(key).firstUnpolled(listed - 1, listing.pollRepliesBefore());
      if (skipped.isPresent()) {
        findings.add(
            KafkaAnomalies.COMMIT_SKIP,
            new KafkaEvidence.CommitSkip(operation, key, listed, skipped.get()));
      }
    }
  }

  /**
   * Finds {@code ignored-commits}. Any one listing may be lower than the commits, so this check
   * asks only that some listing of each node would spare a consumer some message.
   */
  private void checkCommitsAreKept(List<Operation> listings) {
    Map<String, Operation> finalListingByNode = new TreeMap<>();
    for (Operation listing : listings) {
      if (listing.request() instanceof ListCommitted) {
        finalListingByNode.putIfAbsent(listing.node(), listing);
      }
    }
    listings.stream()
        .filter(this::showsProgress)
        .map(Operation::node)
        .forEach(finalListingByNode::remove);
    finalListingByNode.values().forEach(this::reportIgnoredCommit);
  }

  private boolean showsProgress(Operation listing) {
    return listing.result(OffsetListing.class).offsets().entrySet().stream()
        .anyMatch(listed -> isPastFirstMessage(listed.getKey(), listed.getValue()));
  }

  private boolean isPastFirstMessage(int key, long offset) {
    return key < history.logs().size() && history.log(key).firstBetween(-1, offset).isPresent();
  }

  /** Reports the first commit at a listing's node that the listing had reason to show, if any. */
  private void reportIgnoredCommit(Operation listing) {
    for (KnownOffset known : history.knownOffsets()) {
      Operation poll = known.operation();
      boolean isEarlierCommit =
          poll.request() instanceof Poll
              && !poll.isFinal()
              && poll.endedBefore(listing)
              && poll.node().equals(listing.node());
      if (isEarlierCommit && isPastFirstMessage(known.key(), known.offset())) {
        Long listed = listing.result(OffsetListing.class).offsets().get(known.key());
        findings.add(
            KafkaAnomalies.IGNORED_COMMITS,
            new KafkaEvidence.LostCommit(
                listing, known.key(), listed, known.offset(), poll, /* lowerCommit= */ null));
        return;
      }
    }
  }

  /** Returns the eligible operation that was the first to commit or list an offset, if any. */
  private @Nullable Operation firstToConfirm(
      int key, long offset, Predicate<Operation> isEligible) {
    return confirmationsOf(key, offset)
        .filter(isEligible)
        .min(Comparator.comparingInt(Operation::completion))
        .orElse(null);
  }

  /** Returns the last operation that committed a listed offset before the listing ended, if any. */
  private @Nullable Operation lastToCommit(int key, @Nullable Long listed, Operation listing) {
    if (listed == null) {
      return null;
    }
    Stream<Operation> polls =
        confirmationsOf(key, listed).filter(other -> other.request() instanceof Poll);
    Stream<Operation> probe =
        history.lowerCommit().stream()
            .filter(other -> other.request().equals(new CommitLower(key, listed)));
    return Stream.concat(polls, probe)
        .filter(other -> !listing.endedBefore(other))
        .max(Comparator.comparingInt(Operation::completion))
        .orElse(null);
  }

  private Stream<Operation> confirmationsOf(int key, long offset) {
    if (confirmations == null) {
      confirmations = indexConfirmations();
    }
    return confirmations.getOrDefault(new Commit(key, offset), List.of()).stream();
  }

  /** Maps each committed offset to the polls that committed it and the listings that showed it. */
  private Map<Commit, List<Operation>> indexConfirmations() {
    Map<Commit, List<Operation>> index = new HashMap<>();
    BiConsumer<Commit, Operation> add =
        (commit, operation) ->
            index.computeIfAbsent(commit, unused -> new ArrayList<>()).add(operation);
    for (KnownOffset known : history.knownOffsets()) {
      if (known.operation().request() instanceof Poll) {
        add.accept(new Commit(known.key(), known.offset()), known.operation());
      }
    }
    for (Operation listing : history.offsetListings()) {
      listing
          .result(OffsetListing.class)
          .offsets()
          .forEach((key, offset) -> add.accept(new Commit(key, offset), listing));
    }
    return index;
  }
}
