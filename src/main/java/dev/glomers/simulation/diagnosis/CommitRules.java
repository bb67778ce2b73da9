package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.diagnosis.LogHistory.Commit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains a wrong reply to {@code list_committed_offsets}.
 *
 * @param listing the call with the wrong reply
 */
record CommitRules(RunRecord record, LogHistory history, LogStore store, ClientCall listing) {
  /** The number of keys that must fit a formula before a rule states it. */
  private static final int MIN_KEYS = 2;

  Optional<Finding> find(String anomalyKind) {
    JsonTree offsets = listing.result("offsets");
    boolean isTooHigh = anomalyKind.equals("commit-beyond") || anomalyKind.equals("commit-skip");
    List<String> keys = listing.body().get("keys").elements().stream().map(JsonTree::text).toList();
    return Finding.firstAmong(
        keys,
        key -> {
          Optional<Long> listed = offsets.get(key).integer();
          Event reply =
              new Event.Note(
                  listing.endNanos(),
                  "%s lists %s for key %s"
                      .formatted(
                          listing.node(),
                          listed.map(offset -> "offset " + offset).orElse("no offset"),
                          key));
          Optional<Finding> finding =
              isTooHigh
                  ? listed.flatMap(offset -> findUncommitted(key, offset))
                  : findForgotten(key, listed.orElse(-1L), anomalyKind.equals("lost-commit"));
          return finding.map(found -> found.citing(reply));
        });
  }

  /** Returns the commits of a key that clients had sent before the listing was answered. */
  private List<Commit> commitsOf(String key) {
    return history.commitsOf(key).stream()
        .filter(commit -> !listing.precedes(commit.call()))
        .toList();
  }

  private Optional<Finding> findUncommitted(String key, long listed) {
    Optional<Commit> highest = commitsOf(key).stream().max(Comparator.comparingLong(Commit::offset));
    if (highest.filter(commit -> commit.offset() >= listed).isPresent()) {
      return Optional.empty();
    }
    Finding finding =
        Finding.of(
                Mistake.LISTS_UNCOMMITTED_OFFSET,
                "%s lists offset %d as committed for key %s, but no client had committed %s."
                    .formatted(
                        listing.node(),
                        listed,
                        key,
                        highest.isEmpty() ? "any offset of that key" : "that much"))
            .citing(highest.map(Commit::toEvent).stream().toList());
    if (listed == 0) {
      return Optional.of(
          finding.withRemedy(
              "Leave a key without a commit out of the reply. Offset 0 says that its first message"
                  + " has been processed."));
    }
    if (highest.filter(commit -> commit.offset() + 1 == listed).isPresent()) {
      return Optional.of(
          finding
              .and("That is one more than the committed offset.")
              .withRemedy(
                  "List exactly the offset that commit_offsets was given, not the next offset or"
                      + " the end of the log."));
    }
    boolean isEndOfLog =
        history.logOf(key).stream()
            .filter(send -> send.offset() == listed || send.offset() + 1 == listed)
            .filter(send -> !listing.precedes(send.call()))
            .anyMatch(
                send ->
                    history.successorOf(send, 1).filter(next -> next.call().precedes(listing)).isEmpty());
    return Optional.of(
        finding
            .and(isEndOfLog ? "That is where the log of the key ended." : "")
            .withRemedy(
                "List exactly the offset that commit_offsets was given. Keep it apart from the"
                    + " counter for the key's sends, and from the offsets of other keys."));
  }

  /** Explains a listed offset, or -1 for none, that is lower than an acknowledged commit. */
  private Optional<Finding> findForgotten(String key, long listed, boolean atAnyNode) {
    List<Commit> commits = commitsOf(key);
    Optional<Commit> forgotten =
        commits.stream()
            .filter(
                commit ->
                    commit.call().isOk() && commit.call().precedes(listing) && commit.offset() > listed)
            .filter(commit -> atAnyNode || commit.call().node().equals(listing.node()))
            .max(Comparator.comparingLong(Commit::offset));
    return forgotten.flatMap(
        commit ->
            Finding.first(
                    () -> findStaleRead(commit),
                    () -> findKill(commit),
                    () -> findStoreMistake(commit),
                    () -> findNotShared(commit),
                    this::findFormula,
                    () -> findLowerCommit(commit, commits, listed),
                    this::findNothingListed)
                .map(finding -> finding.citing(commit.toEvent())));
  }

  private Optional<Finding> findStaleRead(Commit commit) {
    return store.callsFor(commit.key(), listing).stream()
        .filter(call -> call.isRead() && call.isStale() && call.previousChange() != null)
        .filter(call -> call.valueAfter().isInteger(commit.offset()))
        .findFirst()
        .map(StoredValueRules::staleRead);
  }

  /** Follows a commit into a store and back out. */
  private Optional<Finding> findStoreMistake(Commit commit) {
    List<StoreCall> writes =
        store.callsFor(commit.key(), commit.call()).stream()
            .filter(call -> !call.isRead() && call.keyNumbers().size() == 1)
            .filter(call -> call.proposal().isInteger(commit.offset()))
            .toList();
    if (writes.isEmpty()) {
      return Optional.empty();
    }
    StoreCall write = writes.get(writes.size() - 1);
    List<StoreCall> reads =
        store.callsFor(commit.key(), listing).stream()
            .filter(call -> call.isRead() && call.hasSameLocation(write))
            .toList();
    if (writes.stream().allMatch(StoreCall::isRefusedCas)) {
      boolean stayedLower =
          store.callsAt(write).stream()
              .filter(call -> call.reply().id() < listing.request().id())
              .allMatch(call -> call.valueAfter().integer().orElse(-1L) < commit.offset());
      return stayedLower && !reads.isEmpty()
          ? Optional.of(StoredValueRules.ignoredRefusal(write, commit.call()))
          : Optional.empty();
    }
    if (reads.isEmpty()) {
      return store.findWrongKey("the committed offset", write, commit.key(), listing);
    }
    boolean allHaveCommit =
        reads.stream().allMatch(read -> read.result().integer().orElse(-1L) >= commit.offset());
    return allHaveCommit && store.hadNoRival(listing) && findFormula().isEmpty()
        ? Optional.of(
            Finding.of(
                    Mistake.VALUE_NOT_RETURNED,
                    "%s read the committed offset %s from %s, but its reply does not list it."
                        .formatted(listing.node(), reads.get(0).result(), write.location()))
                .withRemedy("Check how the value gets into the reply. " + Remedies.DECODE)
                .citing(reads.get(0).messages()))
        : Optional.empty();
  }

  /** Finds one rule that gives every listed offset of the run from the commits before it. */
  private Optional<Finding> findFormula() {
    boolean allAreFirst = true;
    boolean allAreOneLess = true;
    Set<String> keysListedTooLow = new HashSet<>();
    for (ClientCall call : record.successfulCalls("list_committed_offsets")) {
      JsonTree offsets = call.result("offsets");
      for (String key : offsets.fieldNames()) {
        long listed = offsets.get(key).integer().orElse(-1L);
        List<Commit> commits = history.commitsOf(key);
        long highest =
            commits.stream()
                .filter(commit -> commit.call().isOk() && commit.call().precedes(call))
                .mapToLong(Commit::offset)
                .max()
                .orElse(-1);
        if (highest > 0) {
          ClientCall first = commits.get(0).call();
          allAreFirst &=
              commits.stream()
                  .anyMatch(commit -> commit.offset() == listed && !first.precedes(commit.call()));
          allAreOneLess &= listed + 1 == highest;
          if (listed < highest && listed > 0) {
            keysListedTooLow.add(key);
          }
        }
      }
    }
    if (keysListedTooLow.size() < MIN_KEYS || allAreFirst == allAreOneLess) {
      return Optional.empty();
    }
    return Optional.of(
        allAreFirst
            ? Finding.of(
                    Mistake.VALUE_NOT_RETURNED,
                    "The nodes always list the first commit of a key, and never a later one.")
                .withRemedy(
                    "Check the comparison in commit_offsets: a higher offset must replace the"
                        + " stored one.")
            : Finding.of(Mistake.GARBLED_VALUE, "The nodes always list one less than was committed.")
                .withRemedy("List exactly the offset that commit_offsets was given."));
  }

  private Optional<Finding> findKill(Commit commit) {
    return record
        .firstKill(commit.call().node(), commit.call().startNanos(), listing.startNanos())
        .filter(
            kill ->
                commit.call().node().equals(listing.node())
                    && record.storeCallsDuring(commit.call()).isEmpty())
        .map(
            kill ->
                Finding.of(
                        Mistake.LOST_IN_KILL,
                        "%s acknowledged a commit, was killed, and then no longer listed it."
                            .formatted(listing.node()))
                    .withRemedy(Remedies.PERSIST)
                    .citing(kill));
  }

  /** Finds that no node ever listed an offset that was committed only at another node. */
  private Optional<Finding> findNotShared(Commit commit) {
    if (commit.call().node().equals(listing.node()) || findNothingListed().isPresent()) {
      return Optional.empty();
    }
    Set<List<String>> commits = new HashSet<>();
    for (ClientCall call : record.clientCalls("commit_offsets")) {
      JsonTree offsets = call.body().get("offsets");
      offsets
          .fieldNames()
          .forEach(key -> commits.add(List.of(call.node(), key, offsets.get(key).text())));
    }
    for (ClientCall other : record.successfulCalls("list_committed_offsets")) {
      JsonTree offsets = other.result("offsets");
      for (String key : offsets.fieldNames()) {
        long listed = offsets.get(key).integer().orElse(0L);
        boolean isOwn = commits.contains(List.of(other.node(), key, String.valueOf(listed)));
        if (listed > 0 && !isOwn) {
          return Optional.empty();
        }
      }
    }
    boolean isSent =
        record.messagesDuring(commit.call()).stream()
            .filter(message -> message.src().equals(commit.call().node()))
            .anyMatch(TracedMessage::isBetweenServers)
        && record.concurrentCalls(commit.call()).isEmpty();
    return Optional.of(
        Finding.of(
                Mistake.NOT_REPLICATED,
                "Each node lists only the offsets that were committed at that node.")
            .withRemedy(
                isSent
                    ? "commit_offsets does contact another server. Check that the offsets are"
                        + " stored there, and that list_committed_offsets reads them from there."
                    : "Keep committed offsets in a store, or send them to the other nodes."));
  }

  private Optional<Finding> findLowerCommit(Commit higher, List<Commit> commits, long listed) {
    if (record.peerMessages().stream().anyMatch(TracedMessage::wasDropped)) {
      // The higher commit may never have reached the node.
      return Optional.empty();
    }
    return commits.stream()
        .filter(lower -> lower.offset() == listed && !lower.call().precedes(higher.call()))
        .reduce((earlier, later) -> later)
        .map(
            lower ->
                Finding.of(
                        Mistake.OVERWRITES_NEWER_VALUE,
                        ("A commit of offset %d of key %s replaced the higher offset %d,"
                                + " which another client had committed.")
                            .formatted(listed, lower.key(), higher.offset()))
                    .withRemedy(
                        "Clients commit at different speeds. Keep the greatest offset of each key.")
                    .citing(lower.toEvent()));
  }

  private Optional<Finding> findNothingListed() {
    boolean listsAnything =
        record.successfulCalls("list_committed_offsets").stream()
            .flatMap(call -> call.result("offsets").elements().stream())
            .anyMatch(offset -> !offset.isInteger(0));
    return listsAnything
        ? Optional.empty()
        : Optional.of(
            Finding.of(
                    Mistake.VALUE_NOT_RETURNED,
                    "No node ever listed an offset that a client had committed.")
                .withRemedy(
                    "Check that commit_offsets stores the offsets where list_committed_offsets"
                        + " looks for them."));
  }
}
