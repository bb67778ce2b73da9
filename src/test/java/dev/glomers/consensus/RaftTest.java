package dev.glomers.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.consensus.Messages.AppendEntries;
import dev.glomers.consensus.Messages.Appended;
import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.Messages.RequestVote;
import dev.glomers.consensus.Messages.Vote;
import dev.glomers.consensus.PersistentState.KeyValue;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.TestScheduler;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests Raft's rules on a single server, n1, in a cluster of five. The tests play the other four
 * servers by passing messages to n1 directly.
 *
 * <p>The server starts like S1 in figure 8 of the Raft paper: it is in term 3, and its log has an
 * entry of term 1 at index 1 and an uncommitted entry of term 2 at index 2.
 */
@Isolated("replaces stderr")
class RaftTest {
  /** Enough time for the election timer of the server under test to expire. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(3);

  private static final Terms TERMS = new Terms(7);

  /** The term that follows the server's initial term. The tests' elections are for this term. */
  private static final long NEXT_TERM = TERMS.after(3);

  private final TestScheduler scheduler = new TestScheduler();
  private final List<Record> sent = new ArrayList<>();
  private final PersistentState state = new PersistentState(null, scheduler);
  private final Raft raft;

  /** A message bus that records the server's messages instead of delivering them. */
  private final class RecordingBus implements MessageBus {
    @Override
    public void send(String dest, Record body) {
      sent.add(body);
    }

    @Override
    public <R extends Record> CompletionStage<R> request(String dest, Record body, Class<R> reply) {
      return new CompletableFuture<>();
    }
  }

  RaftTest() {
    state.appendAt(1, entry(1, 1));
    state.appendAt(2, entry(2, 2));
    state.setTermAndVote(3, PersistentState.NO_VOTE);
    raft = startServer(state);
    raft.finishRecovery();
    sent.clear();
  }

  @Test
  void leaderCommitsEntriesOfEarlierTermsOnlyWithAnEntryOfItsOwnTerm() {
    winElection();
    acknowledge("n2", 2);
    acknowledge("n3", 2);
    assertThat(appliedKeys()).as("only the old entries are on a quorum (figure 8c)").isEmpty();
    acknowledge("n2", 3);
    assertThat(appliedKeys()).isEmpty();
    acknowledge("n3", 3);
    assertThat(appliedKeys())
        .as("the leader's own entry is on a quorum (figure 8e)")
        .containsExactly(Json.of(1), Json.of(2));
  }

  @Test
  void leaderCommitCountsTheReceivingFollowerTowardTheQuorum() {
    winElection();
    sent.clear();
    acknowledge("n2", 3);
    state.appendAt(4, entry(NEXT_TERM, 3));
    scheduler.advance(Duration.ofMillis(300));
    // The leader and n2 hold entry 3. Each other follower completes a quorum by receiving it.
    List<Long> leaderCommits =
        sentOfType(AppendEntries.class).stream().map(AppendEntries::leaderCommit).toList();
    assertThat(leaderCommits.subList(0, 4)).containsExactlyInAnyOrder(0L, 3L, 3L, 3L);
  }

  @Test
  void heartbeatRepeatsTheEntriesThatTheFollowerHasNotAcknowledged() {
    winElection();
    acknowledge("n2", 2);
    scheduler.advance(Duration.ofMillis(200));
    sent.clear();
    scheduler.advance(Duration.ofMillis(250));
    assertThat(sent)
        .hasSize(4)
        .allSatisfy(body -> assertThat(((AppendEntries) body).entries()).contains(state.entry(3)));
  }

  @Test
  void candidateResendsRequestVoteOnlyToPeersWhoseVoteIsMissing() {
    Raft candidate = startServer(new PersistentState(null, scheduler));
    candidate.onVote("n2", new Vote((RequestVote) sent.get(0), 0, true, false));
    sent.clear();
    scheduler.advance(Duration.ofMillis(250));
    assertThat(sentOfType(RequestVote.class))
        .filteredOn(request -> request.lastLogIndex() == 0)
        .hasSize(3);
  }

  @Test
  void serverVotesOnlyForAnUpToDateLogAndOnlyOncePerTerm() {
    assertThat(requestVote("n2", 9, 1)).as("longer log with an older last term").isFalse();
    assertThat(requestVote("n3", 1, 2)).as("shorter log with the same last term").isFalse();
    assertThat(requestVote("n4", 2, 2)).as("equal log").isTrue();
    assertThat(requestVote("n5", 2, 2)).as("second candidate in the same term").isFalse();
  }

  @Test
  void followerReplacesAnEntryThatConflictsWithTheLeadersLog() {
    raft.onAppendEntries("n2", appendEntries(0, 1, 1, List.of(entry(3, 7)), 2));
    assertThat(appliedKeys()).containsExactly(Json.of(1), Json.of(7));
    assertThat(state.lastLogIndex()).isEqualTo(2);
  }

  @Test
  void delayedAppendEntriesDoesNotTruncateTheFollowersLog() {
    raft.onAppendEntries("n2", appendEntries(5, 2, 2, List.of(entry(NEXT_TERM, 7)), 0));
    raft.onAppendEntries("n2", appendEntries(1, 1, 1, List.of(), 0));
    assertThat(state.lastLogIndex()).isEqualTo(3);
  }

  @Test
  void serverRemembersItsVoteAcrossRestarts() {
    FakeDisks disks = new FakeDisks();
    assertThat(restartAndRequestVote(disks, "n2")).isTrue();
    assertThat(restartAndRequestVote(disks, "n3")).isFalse();
    assertThat(restartAndRequestVote(disks, "n2")).isTrue();
  }

  @Test
  void serverShowsItsRoleAndRoundsAndOnlyALeaderShowsCommands() {
    SafetyInvariants view = new SafetyInvariants(raft);
    assertThat(view.shows().get("termStarts")).isEqualTo(Map.of("0", 1L));
    scheduler.advance(ELECTION_TIMEOUT);
    grantLatestRequest("n2", /* preVote= */ true);
    grantLatestRequest("n3", /* preVote= */ true);
    assertThat(view.shows().get("role")).isEqualTo("candidate");
    assertThat(view.shows()).doesNotContainKey("commands");

    grantLatestRequest("n2", /* preVote= */ false);
    grantLatestRequest("n3", /* preVote= */ false);
    assertThat(view.shows().get("termStarts")).isEqualTo(Map.of("0", 1L, "1", 3L));
    assertThat(view.shows().get("commands")).isEqualTo(Map.of("3", ""));

    for (int command = 4; command <= 40; command++) {
      raft.agreement.submit(command);
      raft.onCommandSubmitted();
      assertThat(view.shows().get("commands"))
          .asInstanceOf(InstanceOfAssertFactories.MAP)
          .hasSize(Math.min(command - 2, 32))
          .containsEntry(String.valueOf(command), String.valueOf(command));
    }
  }

  @Test
  void candidateThatDependsOnARecoveringVoterWaitsForAVeto() {
    grantPreVotesWithOneRecoveringVoter();
    assertThat(raft.isCandidate()).isFalse();
    scheduler.advance(raft.timing.vetoTimeout());
    assertThat(raft.isCandidate()).isTrue();
  }

  @Test
  void refusalVetoesACandidateThatDependsOnARecoveringVoter() {
    RequestVote request = grantPreVotesWithOneRecoveringVoter();
    raft.onVote("n4", new Vote(request, 3, false, /* recovering= */ false));
    scheduler.advance(ELECTION_TIMEOUT);
    assertThat(state.currentTerm()).isEqualTo(3);
  }

  private RequestVote grantPreVotesWithOneRecoveringVoter() {
    RequestVote request = new RequestVote(NEXT_TERM, scheduler.now().toNanos(), true, 2, 2);
    raft.onVote("n2", new Vote(request, 3, true, /* recovering= */ false));
    raft.onVote("n3", new Vote(request, 3, true, /* recovering= */ true));
    return request;
  }

  @Test
  void followerRollsBackACommittedEntryThatTheLeaderContradicts() {
    raft.agreement.commitUpTo(2, 2);
    raft.onAppendEntries("n2", appendEntries(0, 1, 1, List.of(entry(NEXT_TERM, 7)), 2));
    assertThat(appliedKeys()).containsExactly(Json.of(1), Json.of(7));
  }

  @Test
  void partOfABacklogDoesNotCommitEntriesOfEarlierTerms() {
    state.appendAt(2, entry(2, 2, Json.of("x".repeat(MessageLimits.MAX_BATCH_BYTES))));
    winElection();
    acknowledge("n2", 3);
    sent.clear();
    reject("n3");
    assertThat(sentOfType(AppendEntries.class))
        .singleElement()
        .satisfies(
            message -> {
              assertThat(message.entries()).hasSize(1);
              assertThat(message.leaderCommit()).isZero();
            });
  }

  @Test
  void followerThatNeedsAnOversizedSnapshotIsLoggedOnceAndGetsOnlyHeartbeats() {
    raft.agreement.commitUpTo(2, 2);
    Json data = Json.of("x".repeat(MessageLimits.MAX_SNAPSHOT_BYTES));
    state.replaceLog(new PersistentState.Snapshot(2, 2, Map.of(), data), List.of());
    winElection();
    scheduler.advance(Duration.ZERO);
    sent.clear();
    PrintStream originalErr = System.err;
    ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    System.setErr(new PrintStream(stderr, true, UTF_8));
    try {
      reject("n2");
      reject("n2");
    } finally {
      System.setErr(originalErr);
    }
    assertThat(stderr.toString(UTF_8))
        .containsOnlyOnce("n2 cannot catch up, because the Raft snapshot exceeds");
    assertThat(sent.size()).isZero();
    scheduler.advance(Duration.ofMillis(250));
    assertThat(sentOfType(AppendEntries.class))
        .extracting(message -> message.snapshot().size())
        .containsExactly(0, 0, 0, 0);
  }

  /** Delivers the rejection of a follower whose log is empty. */
  private void reject(String follower) {
    long now = scheduler.now().toNanos();
    raft.onAppended(follower, new Appended(NEXT_TERM, now, 0, false, 0, Proposal.EMPTY, false));
  }

  private Raft startServer(PersistentState initialState) {
    Cluster cluster = new Cluster("n1", List.of("n1", "n2", "n3", "n4", "n5"));
    Agreement<Json> agreement =
        new Agreement<>(
            Machine.of((machineState, command) -> command),
            initialState,
            new ActiveClients(scheduler),
            "n1.0",
            Long.MAX_VALUE,
            () -> {});
    TimingPolicy noBatching = new TimingPolicy(Duration.ZERO, Duration.ZERO, cluster.size());
    Raft server =
        new Raft(
            cluster, new RecordingBus(), scheduler, initialState, agreement, noBatching, TERMS);
    initialState.recover("n1").thenRun(server::start);
    return server;
  }

  /** Returns a log entry from another node's session, which writes its serial number as a key. */
  private static LogEntry entry(long term, int key) {
    return entry(term, key, Json.NULL);
  }

  private static LogEntry entry(long term, int key, Json value) {
    List<KeyValue> written = List.of(new KeyValue(Json.of(key), value));
    return LogEntry.of(term, "n9.0", key, new Changes(List.of(), written, Optional.empty()));
  }

  /** Returns the keys of the server's state machine, in the order in which it applied them. */
  private Set<Json> appliedKeys() {
    return raft.agreement.copyOfState().keySet();
  }

  private static AppendEntries appendEntries(
      long sentAtNanos,
      long prevLogIndex,
      long prevLogTerm,
      List<LogEntry> entries,
      long leaderCommit) {
    return new AppendEntries(
        NEXT_TERM,
        sentAtNanos,
        List.of(),
        prevLogIndex,
        prevLogTerm,
        entries,
        leaderCommit,
        /* roundTripNanos= */ 0,
        /* expectsReply= */ true,
        /* hasMore= */ false);
  }

  /** Makes the server under test the leader of the next term. Its no-op entry gets log index 3. */
  private void winElection() {
    scheduler.advance(ELECTION_TIMEOUT);
    grantLatestRequest("n2", /* preVote= */ true);
    grantLatestRequest("n3", /* preVote= */ true);
    assertThat(state.currentTerm()).isEqualTo(NEXT_TERM);
    grantLatestRequest("n2", /* preVote= */ false);
    assertThat(raft.isLeader()).isFalse();
    grantLatestRequest("n3", /* preVote= */ false);
    assertThat(raft.isLeader()).isTrue();
  }

  private void grantLatestRequest(String voter, boolean preVote) {
    List<RequestVote> requests =
        sentOfType(RequestVote.class).stream()
            .filter(request -> request.preVote() == preVote)
            .toList();
    raft.onVote(
        voter, new Vote(requests.get(requests.size() - 1), state.currentTerm(), true, false));
  }

  /** Delivers a follower's reply that it has persisted the leader's log up to an index. */
  private void acknowledge(String follower, long matchIndex) {
    long now = scheduler.now().toNanos();
    raft.onAppended(
        follower, new Appended(NEXT_TERM, now, 0, true, matchIndex, Proposal.EMPTY, false));
  }

  /** Delivers a candidate's RequestVote, and returns whether the server granted its vote. */
  private boolean requestVote(String candidate, long lastLogIndex, long lastLogTerm) {
    RequestVote request = new RequestVote(NEXT_TERM, 0, false, lastLogIndex, lastLogTerm);
    raft.onRequestVote(candidate, request);
    Vote granted = new Vote(request, NEXT_TERM, true, /* recovering= */ false);
    Vote denied = new Vote(request, NEXT_TERM, false, /* recovering= */ false);
    Record reply = sent.get(sent.size() - 1);
    assertThat(reply).isIn(granted, denied);
    return reply.equals(granted);
  }

  /**
   * Starts a new server that recovers from the given disks, delivers a candidate's RequestVote to
   * it, and returns whether the server granted its vote.
   */
  private boolean restartAndRequestVote(FakeDisks disks, String candidate) {
    Raft server = startServer(new PersistentState(disks.newStorage(scheduler), scheduler));
    sent.clear();
    RequestVote request = new RequestVote(NEXT_TERM, 0, false, 9, 9);
    server.onRequestVote(candidate, request);
    Vote granted = new Vote(request, NEXT_TERM, true, /* recovering= */ true);
    assertThat(sent).as("messages sent before the vote is durable").doesNotContain(granted);
    scheduler.advance(Duration.ofMillis(50));
    return sent.contains(granted);
  }

  private <T extends Record> List<T> sentOfType(Class<T> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
