package dev.glomers.consensus;

import static dev.glomers.consensus.PersistentState.NO_VOTE;

import dev.glomers.consensus.Messages.AppendEntries;
import dev.glomers.consensus.Messages.Appended;
import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.Messages.RequestVote;
import dev.glomers.consensus.Messages.Vote;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.consensus.PersistentState.Snapshot;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.support.text.Notice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One Raft server (figure 2). It tracks the current term, runs leader elections (§5.2), and
 * delegates log replication to a {@link Leader} or a {@link Follower}.
 *
 * <p>Every election begins with a pre-vote (dissertation, 9.6): a server increments its term only
 * after a quorum has said that it would vote for the server. A server that returns from a partition
 * or a pause therefore deposes a working leader only if it had become a candidate before.
 *
 * <pre>{@code
 *             election timeout           quorum of pre-votes           quorum of votes
 * leaderless ----------------> pre-vote -------------------> candidate ---------------> leader
 *     |                           ^
 *     | AppendEntries             | election timeout
 *     v                           |
 *  follower ----------------------+
 * }</pre>
 *
 * <p>A server in any role becomes leaderless when it sees a higher term, and a leader also does so
 * when it loses contact with a quorum. A server that is collecting votes becomes a follower when it
 * receives AppendEntries from a current leader, and starts over when its election times out.
 *
 * <p>A server whose disk is full behaves as if it had crashed, until a write succeeds: it does not
 * lead, stand for election or grant a vote. The other servers then carry on without it.
 */
final class Raft {
  /**
   * A server that has started this many elections without finding a leader assumes that it is
   * partitioned from the majority. It then rejects new commands instead of keeping them waiting.
   */
  private static final int ELECTIONS_UNTIL_ISOLATED = 2;

  final Cluster cluster;
  final Scheduler scheduler;
  final PersistentState state;
  final Agreement<?> agreement;
  final TimingPolicy timing;
  private final MessageBus bus;
  private final Terms terms;
  private final VoteTally tally;

  /** This server's state as the leader of the current term, or null if it is not the leader. */
  private @Nullable Leader leader;

  /** This server's state as a follower, or null if it is not following a known leader. */
  private @Nullable Follower follower;

  /** The latest request for votes or pre-votes, or null if this server is not collecting any. */
  private @Nullable RequestVote voteRequest;

  /**
   * Whether this server has yet to catch up with a leader since it started. No server can tell that
   * its journal is complete, so every server starts as recovering.
   */
  private boolean isRecovering = true;

  /** The number of elections that this server has started since it last knew of a leader. */
  private int electionsWithoutLeader;

  /** The timer for the next AppendEntries, the next election, or the end of a wait for a veto. */
  private Scheduler.Timer timer = () -> {};

  Raft(
      Cluster cluster,
      MessageBus bus,
      Scheduler scheduler,
      PersistentState state,
      Agreement<?> agreement,
      TimingPolicy timing,
      Terms terms) {
    this.cluster = cluster;
    this.bus = bus;
    this.scheduler = scheduler;
    this.state = state;
    this.agreement = agreement;
    this.timing = timing;
    this.terms = terms;
    tally = new VoteTally(cluster.size(), quorumSize());
  }

  /**
   * Starts the server after it has recovered its persistent state. The first node of the cluster
   * starts an election at once, because a cluster that has just started has no leader to wait for.
   */
  void start() {
    agreement.restoreFromSnapshot();
    if (state.currentTerm() > 0) {
      Consensus.LOG.debugf(
          "recovered term %s, a snapshot up to index %s and a log up to index %s",
          round(), agreement.commitIndex(), state.lastLogIndex());
    }
    resetElectionTimer();
    scheduler.every(timing.maxHeartbeatInterval(), this::tick);
    state.onRetryFailure(() -> agreement.failPendingCommands(state.writeFailure()));
    if (cluster.index() == 0) {
      startPreVote();
    }
  }

  /** Passes a newly submitted command toward the leader, or rejects it if that is hopeless. */
  void onCommandSubmitted() {
    if (state.isDiskFull()) {
      agreement.rejectQueuedCommands(state.writeFailure());
    } else if (leader != null && !leader.isWindowFull()) {
      leader.appendAndReplicate();
    } else if (follower != null) {
      follower.onCommandSubmitted();
    }
  }

  /**
   * Periodically rejects the commands that cannot succeed, or resends a RequestVote that may have
   * been lost (§5.1). The delay until a rejection is backpressure: without it, the clients of an
   * isolated server would use up the test's request rate, and little load would reach the majority.
   */
  private void tick() {
    if (state.isDiskFull()) {
      agreement.rejectQueuedCommands(state.writeFailure());
      agreement.discardAppliedEntries(); // The retry of the write may then fit on the disk.
    } else if (electionsWithoutLeader >= ELECTIONS_UNTIL_ISOLATED) {
      agreement.rejectQueuedCommands("this node cannot reach a leader");
    } else if (voteRequest != null) {
      bus.because("votes are still missing");
      requestMissingVotes(voteRequest.term(), voteRequest.preVote());
    }
  }

  /** Adopts a term that is higher than this server's, and gives up the current role (§5.1). */
  private void adoptTermIfHigher(long term) {
    if (term > state.currentTerm()) {
      state.setTermAndVote(term, NO_VOTE);
      becomeLeaderless();
    }
  }

  /** Gives up the current role, and waits for a leader's message or the next election timeout. */
  void becomeLeaderless() {
    leader = null;
    follower = null;
    resetElectionTimer();
  }

  /**
   * Stops collecting votes and restarts the election timer. The delay is random, between one and
   * two election timeouts, which makes split votes rare (§5.2, §9.3).
   */
  private void resetElectionTimer() {
    voteRequest = null;
    long timeoutNanos = timing.electionTimeout().toNanos();
    long jitterNanos = scheduler.random().nextLong(timeoutNanos);
    resetTimer(Duration.ofNanos(timeoutNanos + jitterNanos), this::startPreVote);
  }

  /** Asks the peers whether they would elect this server in the next term (dissertation, 9.6). */
  private void startPreVote() {
    becomeLeaderless();
    if (state.isDiskFull()) {
      return;
    }
    electionsWithoutLeader++;
    tally.beginElection(state.currentTerm());
    bus.because("it has no leader and requests pre-votes");
    collectVotes(terms.after(state.currentTerm()), /* preVote= */ true);
  }

  /** Enters a new term, votes for this server, and requests the peers' votes (§5.2). */
  private void becomeCandidate(long term) {
    state.setTermAndVote(term, cluster.self());
    resetElectionTimer();
    state.whenDurable(
        () -> {
          // A message with a higher term may have arrived during the write.
          if (term == state.currentTerm()) {
            bus.because("an election began");
            collectVotes(term, /* preVote= */ false);
          }
        });
  }

  private void collectVotes(long term, boolean preVote) {
    tally.clearReplies();
    RequestVote request = requestMissingVotes(term, preVote);
    countVote(request, cluster.self(), isRecovering);
  }

  /** Sends a RequestVote to every peer that has not granted its vote yet, and returns it. */
  private RequestVote requestMissingVotes(long term, boolean preVote) {
    RequestVote request =
        new RequestVote(
            term, scheduler.now().toNanos(), preVote, state.lastLogIndex(), state.lastLogTerm());
    voteRequest = request;
    for (String peer : cluster.peers()) {
      if (!tally.hasGranted(peer)) {
        bus.send(peer, request);
      }
    }
    return request;
  }

  /** Counts a granted vote or pre-vote, and moves on to the next role if that decides the vote. */
  private void countVote(RequestVote request, String voter, boolean isVoterRecovering) {
    boolean hadQuorum = tally.hasQuorum();
    tally.recordGrant(voter, isVoterRecovering);
    if (tally.isConclusive()) {
      winVote(request);
    } else if (tally.hasQuorum() && !hadQuorum) {
      awaitVeto(request);
    }
  }

  /** Waits for the remaining replies. A vetoed candidate gives way for an election timeout. */
  private void awaitVeto(RequestVote request) {
    Duration deadline = timing.vetoTimeout().plusNanos(request.sentAtNanos());
    resetTimer(
        deadline.minus(scheduler.now()),
        () -> {
          if (tally.decideAfterVetoTimeout()) {
            winVote(request);
          } else {
            resetElectionTimer();
          }
        });
  }

  private void winVote(RequestVote request) {
    if (request.preVote()) {
      becomeCandidate(request.term());
    } else {
      becomeLeader();
    }
  }

  private void becomeLeader() {
    voteRequest = null;
    electionsWithoutLeader = 0;
    tally.recordLeaderFound();
    timer.cancel();
    finishRecovery();
    Consensus.LOG.debugf("became the leader in term %s", round());
    leader = new Leader(this);
    leader.start();
  }

  /** Records that this server holds a leader's whole log, and with it all committed entries. */
  void finishRecovery() {
    isRecovering = false;
  }

  void onRequestVote(String candidate, RequestVote request) {
    if (state.isDiskFull()) {
      // A refusal promises nothing, so it needs no write. As a veto, it protects this server's log.
      if (!state.isCandidateUpToDate(request.lastLogIndex(), request.lastLogTerm())) {
        Vote refusal = new Vote(request, state.currentTerm(), false, isRecovering);
        send(candidate, refusal, "the candidate's log is behind");
      }
      return;
    }
    boolean voteGranted = request.preVote() ? wouldVoteFor(request) : tryVote(candidate, request);
    Vote vote = new Vote(request, state.currentTerm(), voteGranted, isRecovering);
    state.whenDurable(() -> send(candidate, vote, "a candidate requested its vote"));
  }

  /** Decides a pre-vote. A server that has a working leader grants none (dissertation, 9.6). */
  private boolean wouldVoteFor(RequestVote request) {
    boolean hasLeader = leader != null || (follower != null && follower.isLeaderAlive());
    return !hasLeader
        && request.term() > state.currentTerm()
        && state.isCandidateUpToDate(request.lastLogIndex(), request.lastLogTerm());
  }

  /**
   * Votes for a candidate if this server has voted for no other candidate in the term (§5.2) and
   * the candidate's log is up-to-date (§5.4.1). Returns whether the vote was granted.
   */
  private boolean tryVote(String candidate, RequestVote request) {
    adoptTermIfHigher(request.term());
    boolean voteGranted =
        request.term() == state.currentTerm()
            && (state.votedFor().equals(NO_VOTE) || state.votedFor().equals(candidate))
            && state.isCandidateUpToDate(request.lastLogIndex(), request.lastLogTerm());
    if (voteGranted) {
      state.setTermAndVote(request.term(), candidate);
      resetElectionTimer();
    }
    return voteGranted;
  }

  void onVote(String voter, Vote vote) {
    RequestVote request = vote.request();
    // Even a vote that arrives too late is a sample of the round-trip time. The election timeout
    // grows with that time, so elections succeed on a slow network too.
    timing.recordRoundTrip(scheduler.now().minusNanos(request.sentAtNanos()));
    adoptTermIfHigher(vote.term());
    boolean isForCurrentRequest =
        voteRequest != null
            && request.term() == voteRequest.term()
            && request.preVote() == voteRequest.preVote();
    if (!isForCurrentRequest) {
      return;
    }
    if (vote.voteGranted()) {
      countVote(request, voter, vote.recovering());
    } else {
      tally.recordRefusal(voter);
    }
  }

  void onAppendEntries(String sender, AppendEntries message) {
    if (state.isDiskFull()) {
      return;
    }
    adoptTermIfHigher(message.term());
    if (message.term() < state.currentTerm()) {
      rejectStaleLeader(sender, message);
      return;
    }
    // Each rollback lowers the commit index, first to this server's snapshot and then to zero.
    while (agreement.commitIndex() > 0 && contradictsCommittedLog(message)) {
      rollBack();
    }
    electionsWithoutLeader = 0;
    tally.recordLeaderFound();
    resetElectionTimer();
    if (follower == null) {
      Consensus.LOG.debugf("follows the leader %s in term %s", sender, round());
      follower = new Follower(this, sender);
    }
    follower.onAppendEntries(message);
  }

  /** Returns whether a leader's message proves that the leader lacks a committed entry (§5.4). */
  private boolean contradictsCommittedLog(AppendEntries message) {
    long index = message.prevLogIndex();
    boolean contradicts = contradictsCommittedEntry(index, message.prevLogTerm());
    for (LogEntry entry : message.entries()) {
      index++;
      contradicts |= contradictsCommittedEntry(index, entry.term());
    }
    return contradicts;
  }

  private boolean contradictsCommittedEntry(long index, long term) {
    long commitIndex = agreement.commitIndex();
    // The terms inside a snapshot are unknown, but terms never decrease along a log.
    return index <= commitIndex
        && (!state.containsEntry(index, term) || term > state.termAt(commitIndex));
  }

  /**
   * Takes back the entries that this server has applied since its snapshot, or the snapshot itself
   * if there are none. The leader then repairs the log like any other log that conflicts with it.
   */
  private void rollBack() {
    Notice.printOnce(
        "the leader contradicts writes that this node has applied, so some node has forgotten its"
            + " Raft state; this node adopts the leader's log, and acknowledged writes may be lost");
    isRecovering = true;
    becomeLeaderless();
    if (agreement.commitIndex() == state.snapshot().lastIncludedIndex()) {
      state.replaceLog(Snapshot.EMPTY, List.of());
    }
    agreement.restoreFromSnapshot();
  }

  /** Sends the current term to the leader of an earlier term, which makes it step down (§5.1). */
  private void rejectStaleLeader(String staleLeader, AppendEntries message) {
    Appended rejection =
        new Appended(
            state.currentTerm(),
            message.sentAtNanos(),
            /* replyDelayNanos= */ 0,
            /* success= */ false,
            /* matchIndex= */ 0,
            Proposal.EMPTY,
            /* allClientsWaiting= */ false);
    state.whenDurable(() -> send(staleLeader, rejection, "the peer's term is out of date"));
  }

  void onAppended(String sender, Appended reply) {
    adoptTermIfHigher(reply.term());
    if (leader != null && reply.term() == state.currentTerm()) {
      leader.onAppended(sender, reply);
    }
  }

  /** Returns the current term as people see it, without its random digits. */
  long round() {
    return Terms.roundOf(state.currentTerm());
  }

  /** Returns the number of servers that form a majority of the cluster. */
  int quorumSize() {
    return cluster.size() / 2 + 1;
  }

  /** Replaces the pending {@link #timer} with a new timer. */
  void resetTimer(Duration delay, Runnable task) {
    timer.cancel();
    timer = scheduler.after(delay, task);
  }

  /** Sends a message to a peer, with the reason that the visualizer displays for the message. */
  void send(String peer, Record message, String reason) {
    bus.because(reason);
    bus.send(peer, message);
  }

  /** Runs an action once all changes are durable, if the server is still in the given role. */
  void whenDurableInRole(Object role, Runnable action) {
    state.whenDurable(
        () -> {
          if (role.equals(leader) || role.equals(follower)) {
            action.run();
          }
        });
  }

  Optional<Leader> leader() {
    return Optional.ofNullable(leader);
  }

  boolean isLeader() {
    return leader != null;
  }

  /** Returns whether this server is collecting real votes, as opposed to pre-votes or none. */
  boolean isCandidate() {
    return voteRequest != null && !voteRequest.preVote();
  }

  /** Returns the ID of the leader that this server follows, or null if it is not a follower. */
  @Nullable String followedLeaderId() {
    return follower == null ? null : follower.leaderId;
  }
}
