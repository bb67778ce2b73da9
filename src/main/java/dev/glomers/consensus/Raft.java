package dev.glomers.consensus;

import static dev.glomers.consensus.PersistentState.NO_VOTE;

import dev.glomers.consensus.Messages.AppendEntries;
import dev.glomers.consensus.Messages.Appended;
import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.Messages.RequestVote;
import dev.glomers.consensus.Messages.Vote;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One Raft server (figure 2). It tracks the current term, runs leader elections (§5.2), and
 * delegates log replication to a {@link Leader} or a {@link Follower}.
 *
 * <p>Every election begins with a pre-vote (dissertation, 9.6): a server increments its term only
 * after a quorum has said that it would vote for the server. A server that returns from a partition
 * or a pause therefore cannot depose a working leader.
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

  /** This server's state as the leader of the current term, or null if it is not the leader. */
  private @Nullable Leader leader;

  /** This server's state as a follower, or null if it is not following a known leader. */
  private @Nullable Follower follower;

  /** The latest request for votes or pre-votes, or null if this server is not collecting any. */
  private @Nullable RequestVote voteRequest;

  /** The servers, including this one, that have granted the current request for (pre-)votes. */
  private final Set<String> votesGranted = new HashSet<>();

  /** The number of elections that this server has started since it last knew of a leader. */
  private int electionsWithoutLeader;

  /** Whether a timer is already set that will reject the commands waiting for a leader. */
  private boolean isRejectionScheduled;

  /** On the leader, the timer for the next AppendEntries. On other servers, the election timer. */
  private Scheduler.Timer timer = () -> {};

  /** Increases whenever this server gives up its role, which invalidates that role's callbacks. */
  private long roleEpoch;

  Raft(
      Cluster cluster,
      MessageBus bus,
      Scheduler scheduler,
      PersistentState state,
      Agreement<?> agreement,
      TimingPolicy timing) {
    this.cluster = cluster;
    this.bus = bus;
    this.scheduler = scheduler;
    this.state = state;
    this.agreement = agreement;
    this.timing = timing;
  }

  /**
   * Starts the server after it has recovered its persistent state. The first node of the cluster
   * starts an election at once, because a cluster that has just started has no leader to wait for.
   */
  void start() {
    agreement.restoreFromSnapshot();
    resetElectionTimer();
    if (cluster.index() == 0) {
      startPreVote();
    }
  }

  /** Passes a newly submitted command toward the leader, or rejects it if that is hopeless. */
  void onCommandSubmitted() {
    if (state.isDiskFull()) {
      agreement.rejectQueuedCommands(state.writeFailure());
    } else if (seemsIsolated()) {
      scheduleRejection();
    } else if (leader != null) {
      leader.appendOwnCommands();
    } else if (follower != null) {
      follower.onCommandSubmitted();
    }
  }

  private boolean seemsIsolated() {
    return electionsWithoutLeader >= ELECTIONS_UNTIL_ISOLATED;
  }

  /**
   * Rejects the queued commands after one heartbeat interval, unless a leader appears by then. The
   * delay is backpressure. If this server rejected commands at once, its clients would use up the
   * test's request rate, and little load would reach the servers that have a quorum.
   */
  private void scheduleRejection() {
    if (!isRejectionScheduled) {
      isRejectionScheduled = true;
      scheduler.after(
          timing.maxHeartbeatInterval(),
          () -> {
            isRejectionScheduled = false;
            rejectCommandsIfIsolated();
          });
    }
  }

  private void rejectCommandsIfIsolated() {
    if (seemsIsolated()) {
      agreement.rejectQueuedCommands("this node cannot reach a leader");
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
    roleEpoch++;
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
    electionsWithoutLeader++;
    rejectCommandsIfIsolated();
    becomeLeaderless();
    bus.because("it has no leader and requests pre-votes");
    collectVotes(state.currentTerm() + 1, /* preVote= */ true);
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
    votesGranted.clear();
    RequestVote request = requestMissingVotes(term, preVote);
    countVote(request, cluster.self());
  }

  /** Sends a RequestVote to every peer that has not granted its vote yet, and returns it. */
  private RequestVote requestMissingVotes(long term, boolean preVote) {
    RequestVote request =
        new RequestVote(
            term, scheduler.now().toNanos(), preVote, state.lastLogIndex(), state.lastLogTerm());
    voteRequest = request;
    for (String peer : cluster.peers()) {
      if (!votesGranted.contains(peer)) {
        bus.send(peer, request);
      }
    }
    scheduler.after(timing.maxHeartbeatInterval(), () -> retryVoteRequest(request));
    return request;
  }

  /**
   * Resends a RequestVote whose election is still undecided, because the request may have been lost
   * or its receiver may not have started yet (§5.1). A server that seems to be partitioned saves
   * these messages.
   */
  private void retryVoteRequest(RequestVote request) {
    if (request.equals(voteRequest) && !seemsIsolated()) {
      bus.because("votes are still missing");
      requestMissingVotes(request.term(), request.preVote());
    }
  }

  /** Counts a granted vote or pre-vote, and moves on to the next role once there is a quorum. */
  private void countVote(RequestVote request, String voter) {
    votesGranted.add(voter);
    if (votesGranted.size() < quorumSize()) {
      return;
    }
    if (request.preVote()) {
      becomeCandidate(request.term());
    } else {
      becomeLeader();
    }
  }

  private void becomeLeader() {
    voteRequest = null;
    electionsWithoutLeader = 0;
    timer.cancel();
    leader = new Leader(this);
    leader.start();
  }

  void onRequestVote(String candidate, RequestVote request) {
    boolean voteGranted = request.preVote() ? wouldVoteFor(request) : tryVote(candidate, request);
    Vote vote = new Vote(request, state.currentTerm(), voteGranted);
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
    if (vote.voteGranted() && isForCurrentRequest) {
      countVote(request, voter);
    }
  }

  void onAppendEntries(String sender, AppendEntries message) {
    adoptTermIfHigher(message.term());
    if (message.term() < state.currentTerm()) {
      rejectStaleLeader(sender, message);
      return;
    }
    electionsWithoutLeader = 0;
    resetElectionTimer();
    if (follower == null) {
      follower = new Follower(this, sender);
    }
    follower.onAppendEntries(message);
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

  /** Returns the number of servers that form a majority of the cluster. */
  int quorumSize() {
    return cluster.size() / 2 + 1;
  }

  /** Replaces the pending election timer or send timer with a new timer. */
  void resetTimer(Duration delay, Runnable task) {
    timer.cancel();
    timer = scheduler.after(delay, task);
  }

  /** Sends a message to a peer, with the reason that the visualizer displays for the message. */
  void send(String peer, Record message, String reason) {
    bus.because(reason);
    bus.send(peer, message);
  }

  /**
   * Runs an action once all changes to the persistent state are durable, unless this server has
   * given up its current role by then.
   */
  void whenDurableInSameRole(Runnable action) {
    long epoch = roleEpoch;
    state.whenDurable(
        () -> {
          if (roleEpoch == epoch) {
            action.run();
          }
        });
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
    return follower == null ? null : follower.leaderId();
  }
}
