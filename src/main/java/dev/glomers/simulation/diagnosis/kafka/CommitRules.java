package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Commit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Explains a wrong reply to {@code list_committed_offsets}.
 *
 * @param listing the call with the wrong reply
 */
record CommitRules(RunRecord record, LogHistory history, LogStore store, ClientCall listing) {
  /** The number of forgotten commits in which the rules look for a reason. */
  private static final int MAX_EXAMINED_COMMITS = 8;

  Optional<Finding> find(String anomalyKind) {
    List<String> keys = listing.body().get("keys").elements().stream().map(JsonTree::text).toList();
    if (anomalyKind.equals("commit-beyond") || anomalyKind.equals("commit-skip")) {
      return Finding.firstAmong(
          keys,
          key -> findUncommitted(key, listedOffset(key)).map(found -> found.citing(reply(key))));
    }
    List<Commit> forgotten =
        keys.stream()
            .flatMap(key -> forgottenCommit(key, anomalyKind.equals("lost-commit")).stream())
            .limit(MAX_EXAMINED_COMMITS)
            .toList();
    Optional<Finding> formula = new CommitFormulaRule(record, history).find();
    return Finding.first(
        () -> findInAny(forgotten, new StoredCommitRules(record, store, listing)::find),
        () -> findInAny(forgotten, this::findKill),
        () -> findInAny(forgotten, this::findListingAtNonOwner),
        () -> findInAny(forgotten, this::findNotShared),
        () -> findInAny(forgotten, commit -> formula),
        () -> findInAny(forgotten, this::findLowerCommit),
        () -> findInAny(forgotten, this::findNothingListed));
  }

  private Optional<Finding> findInAny(
      List<Commit> commits, Function<Commit, Optional<Finding>> rule) {
    return Finding.firstAmong(
        commits,
        commit ->
            rule.apply(commit).map(found -> found.citing(commit.toEvent(), reply(commit.key()))));
  }

  /** Returns the offset that the listing has for a key, or -1 if it has none. */
  private long listedOffset(String key) {
    return listing.result("offsets").get(key).integer().orElse(-1L);
  }

  private Event reply(String key) {
    long listed = listedOffset(key);
    return new Event.Note(
        listing.endNanos(),
        "%s lists %s for key %s"
            .formatted(listing.node(), listed < 0 ? "no offset" : "offset " + listed, key));
  }

  /** Returns the commits of a key that clients had sent before the listing was answered. */
  private List<Commit> commitsOf(String key) {
    return history.commitsOf(key).stream()
        .filter(commit -> !listing.precedes(commit.call()))
        .toList();
  }

  private Optional<Finding> findUncommitted(String key, long listed) {
    Optional<Commit> highest =
        commitsOf(key).stream().max(Comparator.comparingLong(Commit::offset));
    if (listed < 0 || highest.filter(commit -> commit.offset() >= listed).isPresent()) {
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
    if (listed == 0 && !omitsKeyWithMessages()) {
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
                    history
                        .successorOf(send, 1)
                        .filter(next -> next.call().precedes(listing))
                        .isEmpty());
    return Optional.of(
        finding
            .and(isEndOfLog ? "That is where the log of the key ended." : "")
            .withRemedy(
                "List exactly the offset that commit_offsets was given. Keep it apart from the"
                    + " counter for the key's sends, and from the offsets of other keys."));
  }

  /** Returns whether some listing leaves out a requested key that already has a message. */
  private boolean omitsKeyWithMessages() {
    return record.successfulCalls("list_committed_offsets").stream()
        .anyMatch(
            call ->
                call.body().get("keys").elements().stream()
                    .map(JsonTree::text)
                    .filter(key -> call.result("offsets").get(key).isMissing())
                    .anyMatch(
                        key ->
                            history.logOf(key).stream()
                                .anyMatch(send -> send.call().precedes(call))));
  }

  /** Returns the highest acknowledged commit of a key, if the listing has less. */
  private Optional<Commit> forgottenCommit(String key, boolean atAnyNode) {
    long listed = listedOffset(key);
    return commitsOf(key).stream()
        .filter(commit -> commit.call().isOk() && commit.call().precedes(listing))
        .filter(commit -> commit.offset() > listed)
        .filter(commit -> atAnyNode || commit.call().node().equals(listing.node()))
        .max(Comparator.comparingLong(Commit::offset));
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
    // One node of many that lists nothing at all has a fault of its own.
    boolean isLoneSilentNode =
        record.nodes().size() > 2
            && record.successfulCalls("list_committed_offsets").stream()
                .noneMatch(
                    call ->
                        call.node().equals(listing.node())
                            && !call.result("offsets").elements().isEmpty());
    if (commit.call().node().equals(listing.node()) || !listsAnything() || isLoneSilentNode) {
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
    Finding finding =
        Finding.of(
                Mistake.NOT_REPLICATED,
                "Each node lists only the offsets that were committed at that node.")
            .withRemedy("Keep committed offsets in a store, or send them to the other nodes.");
    return Optional.of(
        findCopy(commit)
            .map(
                copy ->
                    finding
                        .and(
                            "%s did receive this commit from %s, in a message of type %s."
                                .formatted(copy.dest(), copy.src(), copy.type()))
                        .withRemedy(
                            "Check that the handler for that message reads the field in which the"
                                + " offsets arrive, and stores them where they are listed from.")
                        .citing(copy))
            .orElse(finding));
  }

  /** Returns the message that brought a commit to the node of the listing. */
  private Optional<TracedMessage> findCopy(Commit commit) {
    return record.messagesDuring(commit.call()).stream()
        .filter(message -> message.src().equals(commit.call().node()))
        .filter(message -> message.dest().equals(listing.node()) && !message.isReply())
        .filter(message -> message.arrivedNanos() < listing.startNanos())
        .filter(
            message ->
                message.body().descendants().stream()
                    .anyMatch(part -> part.get(commit.key()).isInteger(commit.offset())))
        .findFirst()
        .filter(message -> store.hadNoRival(commit.call(), commit.key()));
  }

  private Optional<Finding> findLowerCommit(Commit higher) {
    long listed = listedOffset(higher.key());
    if (record.peerMessages().stream().anyMatch(TracedMessage::wasDropped)) {
      // The higher commit may never have reached the node.
      return Optional.empty();
    }
    return commitsOf(higher.key()).stream()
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

  /** Finds a node that passes commits on to a peer, but never asks for them or lists any. */
  private Optional<Finding> findListingAtNonOwner(Commit commit) {
    String node = listing.node();
    boolean asksNobody =
        record.messagesDuring(listing).stream()
            .noneMatch(message -> message.src().equals(node) && message.isBetweenServers());
    boolean passesCommitsOn =
        history.commitsOf(commit.key()).stream()
            .map(Commit::call)
            .anyMatch(call -> call.node().equals(node) && record.consultedPeer(call));
    if (!asksNobody || !passesCommitsOn || listedOffset(commit.key()) > 0 || !listsAnything()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_RETURNED,
                ("%s passes the commits of key %s on to another node, but answers"
                        + " list_committed_offsets from its own memory, which lacks them.")
                    .formatted(node, commit.key()))
            .withRemedy("Ask the node that keeps the committed offset, or keep a copy of it."));
  }

  private Optional<Finding> findNothingListed(Commit commit) {
    if (listsAnything()) {
      return Optional.empty();
    }
    String unusedKey =
        store.callsFor(commit.key(), listing).stream()
            .filter(store::readsUnusedKey)
            .findFirst()
            .filter(read -> store.hadNoRival(listing, commit.key()))
            .map(read -> "The node reads %s, which no node ever writes.".formatted(read.location()))
            .orElse("");
    return Optional.of(
        Finding.of(
                Mistake.VALUE_NOT_RETURNED,
                "No node ever listed an offset that a client had committed.")
            .and(unusedKey)
            .withRemedy(
                "Check that commit_offsets stores an offset, also for a key that has none yet, and"
                    + " that list_committed_offsets reads the field keys and looks in the same"
                    + " place."));
  }

  private boolean listsAnything() {
    return record.successfulCalls("list_committed_offsets").stream()
        .flatMap(call -> call.result("offsets").elements().stream())
        .anyMatch(offset -> offset.integer().orElse(0L) > 0);
  }
}
