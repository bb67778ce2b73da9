package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.linkv.RaftHistory.Round;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Kind;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds a Raft leader that answered a client without a majority. The sections are those of the
 * paper, as in {@link RaftSafetyRules}.
 *
 * @param wrong the first call with a wrong result
 */
record RaftReplyRules(RunRecord record, RaftHistory raft, ClientCall wrong) {
  /** Section 5.3: a leader replies to a write only when a majority has stored its entry. */
  Optional<Finding> findEarlyReply(ClientCall write) {
    return findReplyWithoutMajority(write).filter(unused -> mayHaveBeenLost(write));
  }

  private Optional<Finding> findReplyWithoutMajority(ClientCall write) {
    String leader = new RequestRoutes(record).deciderOf(write);
    Optional<RaftMessage> lastAppend =
        raft.lastSentBy(leader, write.endNanos()).filter(sent -> sent.kind() == Kind.APPEND);
    List<RaftMessage> replies = raft.all(Kind.APPEND_REPLY);
    if (lastAppend.isEmpty() || replies.isEmpty()) {
      return Optional.empty();
    }
    // Any entry that was sent during the call may be that of the write.
    Map<String, Long> arrivals = new HashMap<>();
    raft.all(Kind.APPEND).stream()
        .filter(append -> append.entryCount() > 0 && write.spans(append.traced()))
        .forEach(append -> arrivals.merge(append.dest(), append.arrivedNanos(), Math::min));
    Set<String> holders = new TreeSet<>(List.of(leader));
    replies.stream()
        .filter(reply -> reply.verdict() != Verdict.NO && reply.sentNanos() <= write.endNanos())
        .filter(reply -> reply.sentNanos() >= arrivals.getOrDefault(reply.src(), Long.MAX_VALUE))
        .forEach(reply -> holders.add(reply.src()));
    if (raft.isMajority(holders)) {
      return Optional.empty();
    }
    String claim =
        ("The leader %s acknowledged a %s when only %d of the %d nodes had stored its entry, the"
                + " leader included. A later %s did not see it.")
            .formatted(leader, write.type(), holders.size(), raft.nodeCount(), wrong.type());
    return Optional.of(
        Finding.of(Mistake.DECIDES_WITHOUT_WRITE, claim)
            .withRemedy(
                "Apply an entry and reply only when the commit index has reached it. Advance that"
                    + " index only to an entry that matchIndex shows on more than half of all"
                    + " nodes, and raise matchIndex only to what a successful append carried.")
            .citing(write.messages())
            .citing(wrong.messages()));
  }

  /** Returns whether another leader has taken over since a write, or its entry was still new. */
  private boolean mayHaveBeenLost(ClientCall write) {
    return raft.newestLeadershipAt(wrong.endNanos())
            .filter(
                now ->
                    now.startNanos() > write.startNanos()
                        || !now.node().equals(new RequestRoutes(record).deciderOf(write)))
            .isPresent()
        || raft.all(Kind.APPEND_REPLY).stream()
            .noneMatch(
                reply ->
                    reply.sentNanos() > write.startNanos()
                        && reply.arrivedNanos() < wrong.startNanos());
  }

  /** Section 8: explains a stale answer that a leader gave alone, by the state of its term. */
  Optional<Finding> explainLocalRead(Finding staleRead, ClientCall missedWrite) {
    Optional<RaftMessage> lastSent =
        raft.lastSentBy(wrong.node(), wrong.endNanos()).filter(sent -> sent.kind() == Kind.APPEND);
    Optional<Round> newest = raft.newestLeadershipAt(wrong.endNanos());
    if (lastSent.isEmpty() || newest.isEmpty()) {
      return Optional.empty();
    }
    // A leader that answers even writes alone has no mistake in its reads.
    Optional<Finding> earlyReply = findReplyWithoutMajority(missedWrite);
    if (earlyReply.isPresent()) {
      return earlyReply;
    }
    if (newest.get().term() > lastSent.get().term()) {
      return Optional.of(
          staleRead
              .and(
                  "It had been the leader of term %d, but %s had taken over in term %d."
                      .formatted(lastSent.get().term(), newest.get().node(), newest.get().term()))
              .withRemedy(
                  "A leader cannot know that it still leads. Put reads and failed compares into the"
                      + " log, or confirm with a majority before you reply.")
              .citing(newest.get().first().traced()));
    }
    boolean hasLoggedNothing =
        newest.get().requests().stream()
            .noneMatch(sent -> sent.entryCount() > 0 && sent.sentNanos() <= wrong.endNanos());
    if (!hasLoggedNothing || missedWrite.startNanos() > newest.get().startNanos()) {
      return Optional.empty();
    }
    return Optional.of(
        staleRead
            .and("It was a new leader, and had not yet committed an entry of its own term.")
            .withRemedy(
                "A new leader may not have applied all committed entries. Put reads into the log,"
                    + " or commit an empty entry before you serve them."));
  }
}
