package dev.glomers.simulation.diagnosis.linkv;

import static dev.glomers.simulation.diagnosis.linkv.RaftMessage.UNKNOWN;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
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
 * Finds a safety rule of Raft that the nodes broke before a client saw wrong data. The sections are
 * those of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm".
 *
 * @param wrong the first call with a wrong result
 */
record RaftSafetyRules(RunRecord record, RaftHistory raft, ClientCall wrong) {
  private static final String PERSIST_REMEDY =
      "A kill empties a node's memory. Write currentTerm, votedFor and the log to disk before you"
          + " reply to a peer, and read them back at the start.";

  /** Checks the elections and the followers. A run with a single leader breaks neither. */
  Optional<Finding> findBrokenRule() {
    List<Round> leaderships =
        raft.leaderships().stream()
            .filter(leadership -> leadership.startNanos() <= wrong.endNanos())
            .filter(
                leadership ->
                    leadership.requests().stream().anyMatch(sent -> sent.logIndex() != UNKNOWN))
            .toList();
    if (leaderships.size() < 2) {
      return Optional.empty();
    }
    return Finding.first(
        () -> Finding.firstAmong(leaderships, this::findUnelectedLeader),
        () -> findTwoLeaders(leaderships),
        () -> Finding.firstAmong(leaderships, this::findVoteForStaleLog),
        this::findAcceptedOldTerm);
  }

  /** Section 5.2: a node leads only with the votes of a majority. */
  private Optional<Finding> findUnelectedLeader(Round leadership) {
    Optional<Round> candidacy = raft.candidacy(leadership.node(), leadership.term());
    String claim =
        "%s acted as the leader of term %d".formatted(leadership.node(), leadership.term());
    if (candidacy.isEmpty()) {
      // Some clusters begin with a fixed leader.
      return raft.candidacies().get(0).term() > leadership.term()
          ? Optional.empty()
          : Optional.of(
              broken(claim + ", in which it had never asked for votes.")
                  .withRemedy(
                      "A node that adopts a higher term must become a follower, and stop sending"
                          + " appends. Check the role and read the term under one lock.")
                  .citing(leadership.first().traced()));
    }
    List<RaftMessage> replies =
        raft.all(Kind.VOTE_REPLY).stream()
            .filter(reply -> reply.dest().equals(leadership.node()))
            .filter(reply -> reply.arrivedNanos() >= candidacy.get().startNanos())
            .filter(reply -> reply.arrivedNanos() <= leadership.startNanos())
            .toList();
    Set<String> voters = new TreeSet<>(List.of(leadership.node()));
    replies.stream()
        .filter(reply -> reply.verdict() != Verdict.NO)
        .filter(reply -> raft.requestOf(reply).orElse(reply).term() >= leadership.term())
        .forEach(reply -> voters.add(reply.src()));
    if (raft.isMajority(voters) || raft.all(Kind.VOTE_REPLY).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        broken(claim)
            .and(
                "with the votes of only %d of the %d nodes, its own included."
                    .formatted(voters.size(), raft.nodeCount()))
            .withRemedy(
                "A candidate needs more than half of all nodes. Count each voter once, count only"
                    + " granted votes of the current term, and start from zero in each election.")
            .citing(candidacy.get().first().traced(), leadership.first().traced())
            .citing(replies.stream().limit(2).map(RaftMessage::traced).toList()));
  }

  /** Section 5.2: a node votes once in a term, so that a term has at most one leader. */
  private Optional<Finding> findTwoLeaders(List<Round> leaderships) {
    Map<Long, Round> leadersByTerm = new HashMap<>();
    for (Round second : leaderships) {
      Round first = leadersByTerm.putIfAbsent(second.term(), second);
      if (first == null) {
        continue;
      }
      for (String voter : record.nodes()) {
        Optional<RaftMessage> one = voteOf(voter, first);
        Optional<RaftMessage> other = voteOf(voter, second);
        if (one.isPresent() && other.isPresent()) {
          String claim =
              "%s voted twice in term %d, for %s and for %s, and both became its leader."
                  .formatted(voter, first.term(), first.node(), second.node());
          Finding finding =
              broken(claim)
                  .withRemedy(
                      "Record votedFor when you grant a vote or become a candidate, and check it"
                          + " under the same lock. Clear it only when the term increases, and not"
                          + " whenever the node becomes a follower.");
          return Optional.of(blameKill(finding, one.get(), other.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the message that shows a node's vote for a leader. A candidate votes for itself. */
  private Optional<RaftMessage> voteOf(String voter, Round leadership) {
    return raft.candidacy(leadership.node(), leadership.term())
        .flatMap(
            candidacy ->
                voter.equals(candidacy.node())
                    ? Optional.of(candidacy.first())
                    : candidacy.replies().stream()
                        .filter(vote -> vote.src().equals(voter) && vote.verdict() == Verdict.YES)
                        .findFirst());
  }

  /** Section 5.4.1: a node votes only for a log that is at least as up to date as its own. */
  private Optional<Finding> findVoteForStaleLog(Round leadership) {
    Optional<Round> candidacy = raft.candidacy(leadership.node(), leadership.term());
    if (candidacy.isEmpty()) {
      return Optional.empty();
    }
    RaftMessage request = candidacy.get().first();
    // The first append shows where the leader's log ends if the vote request does not.
    RaftMessage log = request.logTerm() == UNKNOWN ? leadership.first() : request;
    for (RaftMessage vote : candidacy.get().replies()) {
      Optional<RaftMessage> held =
          vote.verdict() == Verdict.YES ? lastAppendHeldBy(vote) : Optional.empty();
      if (held.isEmpty()
          || !isBehind(log, held.get())
          || !isBehind(leadership.first(), held.get())) {
        continue;
      }
      String claim =
          ("%s voted for %s in term %d, although its own log was more up to date: it held entries"
                  + " up to index %d, from term %d. %s became the leader without them.")
              .formatted(
                  vote.src(),
                  leadership.node(),
                  leadership.term(),
                  held.get().endIndex(),
                  held.get().term(),
                  leadership.node());
      Finding finding =
          broken(claim)
              .withRemedy(
                  "Grant a vote only if the candidate's last entry has a higher term than yours, or"
                      + " the same term and at least your index. If you do, check that a follower"
                      + " keeps the entries that it acknowledges.")
              .citing(request.traced());
      return Optional.of(blameKill(finding, vote.src(), held.get().traced(), vote.traced()));
    }
    return Optional.empty();
  }

  /** Returns the last append that a voter had accepted, or had itself sent as a leader. */
  private Optional<RaftMessage> lastAppendHeldBy(RaftMessage vote) {
    Optional<RaftMessage> last = Optional.empty();
    for (RaftMessage message : raft.all()) {
      if (message.traced().id() >= vote.traced().id()) {
        break;
      }
      if (!message.src().equals(vote.src())) {
        continue;
      }
      if (message.kind() == Kind.APPEND) {
        last = Optional.of(message);
      } else if (message.kind() == Kind.APPEND_REPLY && message.verdict() != Verdict.NO) {
        last = raft.requestOf(message).filter(unused -> message.verdict() == Verdict.YES);
      }
    }
    return last.filter(append -> append.logIndex() != UNKNOWN && append.term() < vote.term());
  }

  /** Compares the log that a vote request or an append shows with that of an earlier append. */
  private static boolean isBehind(RaftMessage log, RaftMessage held) {
    long heldTerm = Math.max(held.logTerm(), held.lastEntryTerm());
    // A new leader may have added entries of its own term, which say nothing about its old log.
    boolean hasOnlyNewEntries = log.entryCount() == 0 || log.lastEntryTerm() == log.term();
    if (log.logIndex() == UNKNOWN || log.logTerm() == UNKNOWN || !hasOnlyNewEntries) {
      return false;
    }
    return log.logTerm() < heldTerm
        || (log.logTerm() == heldTerm && log.logIndex() < held.endIndex());
  }

  /** Section 5.1: a node rejects a request whose term is lower than its own. */
  private Optional<Finding> findAcceptedOldTerm() {
    Map<String, RaftMessage> highestTerms = new HashMap<>();
    for (RaftMessage message : raft.all()) {
      if (message.sentNanos() > wrong.endNanos()) {
        break;
      }
      RaftMessage highest = highestTerms.get(message.src());
      if (highest == null || message.term() > highest.term()) {
        highestTerms.put(message.src(), message);
      }
      if (highest == null
          || message.kind() != Kind.APPEND_REPLY
          || message.verdict() != Verdict.YES) {
        continue;
      }
      RaftMessage append = raft.requestOf(message).orElse(highest);
      if (append.term() < highest.term()
          && append.entryCount() > 0
          && append.arrivedNanos() > highest.sentNanos()) {
        String claim =
            "%s accepted entries from %s, the leader of term %d, after it had reached term %d."
                .formatted(message.src(), append.src(), append.term(), highest.term());
        Finding finding =
            broken(claim)
                .withRemedy(
                    "Reject an append whose term is lower than yours, and return at once. A node's"
                        + " term must never decrease.")
                .citing(append.traced());
        return Optional.of(blameKill(finding, highest, message));
      }
    }
    return Optional.empty();
  }

  private Finding blameKill(Finding finding, RaftMessage one, RaftMessage other) {
    return blameKill(finding, one.src(), one.traced(), other.traced());
  }

  /** Cites two messages that contradict each other, and a kill of their node in between. */
  private Finding blameKill(Finding finding, String node, TracedMessage one, TracedMessage other) {
    long fromNanos = Math.min(one.timeNanos(), other.timeNanos());
    return record
        .firstKill(node, fromNanos, Math.max(one.timeNanos(), other.timeNanos()))
        .map(
            kill ->
                Finding.of(Mistake.LOST_IN_KILL, finding.claim())
                    .and(node + " had been killed in between.")
                    .withRemedy(PERSIST_REMEDY)
                    .citing(finding.evidence())
                    .citing(kill))
        .orElse(finding)
        .citing(one, other);
  }

  private static Finding broken(String claim) {
    return Finding.of(Mistake.DECIDES_WITHOUT_WRITE, claim);
  }
}
