package dev.glomers.simulation.diagnosis;

import java.util.ArrayList;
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
record CommitRules(RunRecord record, ClientCall listing) {
  /** The offset that a call of {@code commit_offsets} asked for, for one key. */
  private record Commit(ClientCall call, String key, long offset) {
    Event toEvent() {
      return new Event.Note(
          call.startNanos(),
          "a client commits offset %d of key %s at %s".formatted(offset, key, call.node()));
    }
  }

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
    List<Commit> commits = new ArrayList<>();
    for (ClientCall call : record.clientCalls("commit_offsets")) {
      if (!listing.precedes(call)) {
        call.body()
            .get("offsets")
            .get(key)
            .integer()
            .ifPresent(offset -> commits.add(new Commit(call, key, offset)));
      }
    }
    return commits;
  }

  private Optional<Finding> findUncommitted(String key, long listed) {
    List<Commit> commits = commitsOf(key);
    if (commits.stream().anyMatch(commit -> commit.offset >= listed)) {
      return Optional.empty();
    }
    String claim =
        "%s lists offset %d as committed for key %s, but no client had committed %s."
            .formatted(
                listing.node(),
                listed,
                key,
                commits.isEmpty() ? "any offset of that key" : "that much");
    String remedy =
        listed == 0
            ? "Leave a key without a commit out of the reply. Offset 0 says that its first message"
                + " has been processed."
            : "List exactly the offset that commit_offsets was given, not the end of the log or the"
                + " next offset.";
    return Optional.of(
        Finding.of(Mistake.LISTS_UNCOMMITTED_OFFSET, claim)
            .withRemedy(remedy)
            .citing(
                commits.stream()
                    .max(Comparator.comparingLong(Commit::offset))
                    .map(Commit::toEvent)
                    .stream()
                    .toList()));
  }

  /** Explains a listed offset, or -1 for none, that is lower than an acknowledged commit. */
  private Optional<Finding> findForgotten(String key, long listed, boolean atAnyNode) {
    List<Commit> commits = commitsOf(key);
    Optional<Commit> forgotten =
        commits.stream()
            .filter(
                commit ->
                    commit.call.isOk() && commit.call.precedes(listing) && commit.offset > listed)
            .filter(commit -> atAnyNode || commit.call.node().equals(listing.node()))
            .max(Comparator.comparingLong(Commit::offset));
    return forgotten.flatMap(
        commit ->
            Finding.first(
                    () -> findStaleRead(commit),
                    () -> findKill(commit),
                    () -> findNotShared(commit),
                    () -> findLowerCommit(commit, commits, listed),
                    this::findNothingListed)
                .map(finding -> finding.citing(commit.toEvent())));
  }

  private Optional<Finding> findStaleRead(Commit commit) {
    return record.storeCallsDuring(listing).stream()
        .filter(call -> call.isRead() && call.isStale() && call.previousChange() != null)
        .filter(
            call ->
                Numbers.in(call.access().key().toString()).equals(Numbers.in(commit.key))
                    && call.valueAfter().isInteger(commit.offset))
        .findFirst()
        .map(StoredValueRules::staleRead);
  }

  private Optional<Finding> findKill(Commit commit) {
    return record
        .firstKill(commit.call.node(), commit.call.startNanos(), listing.startNanos())
        .filter(
            kill ->
                commit.call.node().equals(listing.node())
                    && record.storeCallsDuring(commit.call).isEmpty())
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
    if (commit.call.node().equals(listing.node()) || findNothingListed().isPresent()) {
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
    return Optional.of(
        Finding.of(
                Mistake.NOT_REPLICATED,
                "Each node lists only the offsets that were committed at that node.")
            .withRemedy("Keep committed offsets in a store, or send them to the other nodes."));
  }

  private Optional<Finding> findLowerCommit(Commit higher, List<Commit> commits, long listed) {
    return commits.stream()
        .filter(lower -> lower.offset == listed && !lower.call.precedes(higher.call))
        .reduce((earlier, later) -> later)
        .map(
            lower ->
                Finding.of(
                        Mistake.OVERWRITES_NEWER_VALUE,
                        ("A commit of offset %d of key %s replaced the higher offset %d,"
                                + " which another client had committed.")
                            .formatted(listed, lower.key, higher.offset))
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
