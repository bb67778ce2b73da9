package dev.glomers.simulation.diagnosis.linkv;

import static dev.glomers.simulation.diagnosis.linkv.RaftMessage.UNKNOWN;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.linkv.RaftHistory.Round;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Kind;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why the nodes of a Raft cluster elect no leader. */
record RaftElectionRules(RunRecord record, RaftHistory raft) {
  /** A candidate that was silent for this long at the end of the run has stopped trying. */
  private static final long MAX_ELECTION_TIMEOUT_NANOS = 4_000_000_000L;

  /** Explains a call after which no node ever acted as a leader. */
  Optional<Finding> findMissingLeader(ClientCall call) {
    // A leader could hide behind a message that is not recognized.
    long sinceNanos =
        Stream.concat(
                raft.all(Kind.APPEND).stream().map(RaftMessage::traced),
                raft.otherMessages().stream().filter(other -> !other.hasType("error")))
            .mapToLong(TracedMessage::timeNanos)
            .max()
            .orElse(0);
    List<Round> elections =
        raft.candidacies().stream()
            .filter(election -> election.startNanos() > sinceNanos)
            .filter(election -> election.requests().stream().noneMatch(this::metFault))
            .filter(election -> election.replies().stream().noneMatch(this::metFault))
            .toList();
    if (elections.isEmpty()
        || call.startNanos() < sinceNanos
        || record.clientCalls().stream()
            .anyMatch(
                other ->
                    other.operation() != null
                        && other.isOk()
                        && other.startNanos() > call.startNanos())) {
      return Optional.empty();
    }
    String symptom =
        sinceNanos == 0
            ? "No node ever acted as a leader."
            : "No node acted as a leader after %s.".formatted(Phrases.time(sinceNanos));
    return Finding.first(
            () -> findIgnoredMajority(elections),
            () -> findUnansweredRequests(elections),
            () -> findGroundlessRefusal(elections),
            () -> findSplitVotes(elections))
        .map(finding -> finding.after(symptom));
  }

  private boolean metFault(RaftMessage message) {
    return message.traced().wasDropped() || !record.wasAlwaysUp(message.dest());
  }

  /** Finds candidates that received a majority of the votes, but did not begin to lead. */
  private Optional<Finding> findIgnoredMajority(List<Round> elections) {
    List<Round> won =
        elections.stream()
            .filter(election -> raft.isMajority(RaftHistory.votersOf(election, endNanos())))
            .toList();
    if (won.isEmpty()) {
      return Optional.empty();
    }
    Optional<Round> inTime =
        won.stream()
            .filter(election -> raft.isMajority(RaftHistory.votersOf(election, endOf(election))))
            .findFirst();
    Round election = inTime.orElse(won.get(0));
    RaftMessage vote =
        election.replies().stream()
            .filter(reply -> reply.verdict() == Verdict.YES)
            .findFirst()
            .orElseThrow();
    String claim =
        "%s received the votes of %d of the %d nodes in term %d, its own included,"
            .formatted(
                election.node(),
                RaftHistory.votersOf(election, endNanos()).size(),
                raft.nodeCount(),
                election.term());
    Finding finding = noLeader(claim).citing(election.first().traced(), vote.traced());
    if (inTime.isEmpty()) {
      return Optional.of(finding)
          .filter(unused -> won.size() > 1)
          .map(
              late ->
                  late.and("but a later election had always begun before the votes arrived.")
                      .withRemedy(
                          "The election timeout must be random and much longer than a round trip."
                              + " Reset it when you become a candidate, and when you grant a"
                              + " vote."));
    }
    finding = finding.and("but it never sent an append or a heartbeat in that term.");
    if (vote.term() != UNKNOWN && vote.term() != election.term()) {
      return Optional.of(
          finding
              .and("The vote carried term %d.".formatted(vote.term()))
              .withRemedy("Adopt the candidate's term before you build the reply."));
    }
    if (election.first().traced().msgId() != null && !vote.traced().isReply()) {
      finding = finding.and("The vote had no in_reply_to that names the request.");
    }
    return Optional.of(
        finding.withRemedy(
            "Look at the handler of the replies: does it run, read the field that the voter sets,"
                + " count the node's own vote, and compare with n / 2 + 1? Then check that a new"
                + " leader starts its heartbeats, and does not block on a lock that it holds."));
  }

  /** Returns when a candidate first sent or received a message of a later term. */
  private long endOf(Round election) {
    return raft.candidacies().stream()
        .filter(later -> later.term() > election.term())
        .flatMap(later -> later.requests().stream())
        .filter(sent -> sent.src().equals(election.node()) || sent.dest().equals(election.node()))
        .mapToLong(
            sent -> sent.src().equals(election.node()) ? sent.sentNanos() : sent.arrivedNanos())
        .min()
        .orElse(endNanos());
  }

  private Optional<Finding> findUnansweredRequests(List<Round> elections) {
    List<RaftMessage> replies = raft.all(Kind.VOTE_REPLY);
    if (replies.stream().anyMatch(reply -> !reply.traced().hasType("error"))) {
      return Optional.empty();
    }
    TracedMessage request = elections.get(0).first().traced();
    return Optional.of(
        noLeader(
                "No node answered any of the %d %s messages%s."
                    .formatted(
                        raft.all(Kind.VOTE_REQUEST).size(),
                        request.type(),
                        replies.isEmpty() ? "" : ", except with an error"))
            .withRemedy(
                "Check that a handler is registered for exactly this type, that it can take its"
                    + " lock while the node waits for votes, and that it grants a vote and"
                    + " replies.")
            .citing(request.withReply()));
  }

  /** Finds voters that refused although they were free to vote, and had no better log. */
  private Optional<Finding> findGroundlessRefusal(List<Round> elections) {
    boolean logsAreEmpty = raft.leaderships().isEmpty();
    // A node with several threads may send its vote only after a refusal that the vote caused.
    Set<List<Object>> votes = new HashSet<>();
    raft.all(Kind.VOTE_REPLY).stream()
        .filter(reply -> reply.verdict() != Verdict.NO)
        .forEach(vote -> votes.add(List.of(vote.src(), vote.term())));
    Map<String, Long> votedInTerm = new HashMap<>();
    Map<String, RaftMessage> ownRequests = new HashMap<>();
    List<RaftMessage> groundless = new ArrayList<>();
    boolean refusedFirstVote = false;
    for (RaftMessage message : raft.all()) {
      String node = message.src();
      RaftMessage request = raft.requestOf(message).orElse(message);
      if (message.kind() == Kind.VOTE_REQUEST) {
        ownRequests.put(node, message);
      }
      if (message.kind() != Kind.VOTE_REPLY || message.verdict() != Verdict.NO) {
        votedInTerm.merge(node, Math.max(request.term(), message.term()), Math::max);
      } else if (request.kind() == Kind.VOTE_REQUEST
          && request.sentNanos() >= elections.get(0).startNanos()
          && message.term() <= request.term()
          && votedInTerm.getOrDefault(node, UNKNOWN) < request.term()
          && raft.candidacy(node, request.term()).isEmpty()
          && !votes.contains(List.of(node, request.term()))
          && (logsAreEmpty || hasNoNewerLog(ownRequests.get(node), request, elections.get(0)))) {
        groundless.add(message);
        refusedFirstVote |= !votedInTerm.containsKey(node);
      }
    }
    if (groundless.isEmpty()) {
      return Optional.empty();
    }
    RaftMessage refusal = groundless.get(0);
    RaftMessage request = raft.requestOf(refusal).orElseThrow();
    Finding finding =
        noLeader(
                ("%s refused %s its vote in term %d, although it had not voted in that term and"
                        + " its log was no newer.")
                    .formatted(refusal.src(), request.src(), request.term()))
            .citing(request.traced(), refusal.traced());
    if (refusedFirstVote) {
      return Optional.of(
          finding
              .and("Even a node that had never voted before refused.")
              .withRemedy(
                  "Look at the conditions for a vote. An equal log is good enough, both sides must"
                      + " compute the last index alike, the term is equal once the voter has"
                      + " adopted it, and votedFor must be empty at the start and in each new"
                      + " term."));
    }
    return Optional.of(
        finding
            .and("Each node that refused like this had voted in an earlier term.")
            .withRemedy(
                "When a message has a higher term, adopt that term and clear votedFor before you"
                    + " decide. Also check that an equal log is good enough for a vote."));
  }

  /** Returns whether a voter's own vote request, since the last leader, shows no newer log. */
  private static boolean hasNoNewerLog(
      @Nullable RaftMessage own, RaftMessage request, Round firstElection) {
    return own != null
        && own.sentNanos() >= firstElection.startNanos()
        && own.logIndex() != UNKNOWN
        && own.logIndex() <= request.logIndex()
        && own.logTerm() <= request.logTerm();
  }

  /** Finds that all elections failed because so many nodes stood in the same term. */
  private Optional<Finding> findSplitVotes(List<Round> elections) {
    Map<Long, Integer> candidateCounts = new HashMap<>();
    elections.forEach(election -> candidateCounts.merge(election.term(), 1, Integer::sum));
    List<RaftMessage> requests = raft.all(Kind.VOTE_REQUEST);
    RaftMessage last = requests.get(requests.size() - 1);
    boolean gaveUp = endNanos() - last.sentNanos() > MAX_ELECTION_TIMEOUT_NANOS;
    boolean repeatsTerm = elections.get(0).requests().size() > 2 * raft.nodeCount();
    if (candidateCounts.containsValue(1)
        || (candidateCounts.size() < 2 && !gaveUp && !repeatsTerm)) {
      return Optional.empty();
    }
    Finding finding =
        noLeader("In every term, several nodes stood as candidates and split the votes.")
            .citing(elections.get(0).first().traced(), elections.get(1).first().traced());
    if (gaveUp || candidateCounts.size() == 1) {
      return Optional.of(
          finding
              .and("No node began an election for a term after %d.".formatted(last.term()))
              .withRemedy(
                  "A candidate's election timer must keep running. When it fires, increment the"
                      + " term and ask again, after a new random timeout."));
    }
    return Optional.of(
        finding.withRemedy(
            "Draw a new random election timeout for each election, from a range that is much"
                + " longer than a round trip, and seed each node's generator differently."));
  }

  private long endNanos() {
    return record.messages().get(record.messages().size() - 1).timeNanos();
  }

  private static Finding noLeader(String claim) {
    return Finding.of(Mistake.REFUSES_REQUESTS, claim);
  }
}
