package dev.glomers.consensus;

import static dev.glomers.consensus.PersistentState.NO_OP_SESSION;

import dev.glomers.consensus.Messages.AppendEntries;
import dev.glomers.consensus.Messages.Appended;
import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Scheduler;
import dev.glomers.support.text.Notice;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of Raft's log replication (§5.3), for one term. The leader runs commands,
 * appends their changes to its log, sends the entries to the followers, and commits the entries
 * that a quorum has persisted.
 *
 * <p>One message carries all entries since the previous message (batching), and the leader does not
 * wait for the previous message to be acknowledged (pipelining; dissertation, 10.2). A backlog that
 * exceeds {@link MessageLimits one batch} is the exception: the leader sends each part once the
 * follower has acknowledged the previous part.
 *
 * <p>One {@link #window} limits the uncommitted entries of all nodes. A burst therefore waits as
 * commands, and not in the log.
 *
 * <p>The leader is <i>thrifty</i>: it sends a follower a batch only if a client is waiting for the
 * effect of that message. There are two such cases:
 *
 * <ul>
 *   <li>The message lets the follower commit a command that the follower has forwarded.
 *   <li>The leader needs the follower's acknowledgement. It asks only as many followers as complete
 *       a quorum, and chooses those whose logs are the most up to date.
 * </ul>
 *
 * <p>All other entries and commit indices travel with the next heartbeat. If a chosen follower
 * fails, the heartbeats bring another follower ahead of it, which the leader then chooses instead.
 * Safety does not depend on any of this, because Raft tolerates arbitrary delays.
 */
final class Leader {
  /**
   * The maximum number of sent but unacknowledged entries that an AppendEntries message repeats.
   * The follower can then accept the message even if the previous one is late or lost, which saves
   * a round trip.
   */
  private static final int MAX_REPEATED_ENTRIES = 32;

  /** The maximum total size of the repeated entries. */
  private static final int MAX_REPEATED_BYTES = 16 << 10;

  /** The size at which the {@link #window} is full, and the leader stops appending commands. */
  static final int WINDOW_BYTES = 256 << 10;

  /** The number of commands that a leader shows. The visualizer remembers the earlier commands. */
  private static final int MAX_SHOWN_COMMANDS = 32;

  private final Raft raft;
  private final PersistentState state;
  private final Agreement<?> agreement;
  private final TimingPolicy timing;
  private final Scheduler scheduler;
  private final Map<String, Progress> followers = new LinkedHashMap<>();

  /** The state after the last entry of the log, committed or not. The next command runs on it. */
  private final Map<Json, Json> latestState;

  /** The commands of the last entries of the log, oldest first. Only the visualizer needs them. */
  private final Queue<Json> latestCommands = new ArrayDeque<>();

  /** The sizes of the log's last entries, which are uncommitted or held for a follower. */
  private final Queue<Long> window = new ArrayDeque<>();

  private long windowBytes;

  /** All nodes, in the order in which they may add their next command to the window. */
  private final Queue<String> turns;

  /** The index up to which the leader's own log is durable. It is the leader's own matchIndex. */
  private long durableIndex;

  /**
   * The index of the last entry whose client gets no reply until followers have acknowledged the
   * entry to the leader. The leader asks for acknowledgements until this index is committed.
   */
  private long awaitedIndex;

  /** The leader's record of how far one follower has replicated the log, and when it is served. */
  private static final class Progress {
    final String followerId;

    /** The index of the next entry to send to the follower (figure 2). */
    long nextIndex;

    /**
     * The index of the highest entry that the follower is known to have persisted (figure 2).
     * Unlike in the paper, a rejection lowers it, because the follower may have forgotten entries.
     */
    long matchIndex;

    /** Whether the last message ended before the leader's log did, and is still unanswered. */
    boolean hasPartInFlight;

    /**
     * The log indices for whose commit the follower's clients are waiting, in ascending order. An
     * index is removed when the leader sends the follower a leaderCommit that covers it.
     */
    final List<Long> awaitedCommits = new ArrayList<>();

    /** The follower has all its clients' results once it has acknowledged this index. */
    long resultsIndex;

    /** The session of the follower's last proposal. */
    String session = NO_OP_SESSION;

    /** The forwarded commands of that session that the log lacks, by serial number. */
    final Map<Long, Json> commands = new HashMap<>();

    /** When the leader last sent the follower a regular batch or heartbeat. */
    Duration lastSentAt;

    /** When the follower's last reply arrived, or when the term began if none has arrived. */
    Duration lastReplyAt;

    /**
     * When the leader last began to repair the follower's log by resending entries or a snapshot.
     * The leader ignores rejections of messages that it sent before that time.
     */
    Duration lastRepairAt;

    /**
     * Whether the follower has reported, since the last batch, that all its clients are waiting.
     */
    boolean allClientsWaiting;

    Progress(String followerId, long nextIndex, Duration now, Duration lastSentAt) {
      this.followerId = followerId;
      this.nextIndex = nextIndex;
      this.lastSentAt = lastSentAt;
      // The term's no-op entry commits the commands that were forwarded to earlier leaders.
      awaitedCommits.add(nextIndex);
      lastReplyAt = now;
      lastRepairAt = now;
    }
  }

  Leader(Raft raft) {
    this.raft = raft;
    state = raft.state;
    agreement = raft.agreement;
    timing = raft.timing;
    scheduler = raft.scheduler;
    latestState = agreement.stateAtEndOfLog();
    turns = new ArrayDeque<>(raft.cluster.nodes());
    state.entriesFrom(agreement.commitIndex() + 1).forEach(this::addToWindow);

    Duration now = scheduler.now();
    List<String> peers = raft.cluster.peers();
    for (int i = 0; i < peers.size(); i++) {
      // Staggering spreads the messages, and with them the commits, evenly over an interval.
      Duration stagger = timing.batchInterval().multipliedBy(i).dividedBy(peers.size());
      Duration lastSentAt = now.minus(timing.heartbeatInterval()).plus(stagger);
      String peer = peers.get(i);
      followers.put(peer, new Progress(peer, state.lastLogIndex() + 1, now, lastSentAt));
    }
  }

  /**
   * Begins the term with a no-op entry, followed by this node's own waiting commands. The leader
   * learns which earlier entries are committed only by committing an entry of its own term (§8).
   */
  void start() {
    appendEntry(NO_OP_SESSION, state.lastSerialNumber(NO_OP_SESSION) + 1, Changes.NONE);
    awaitedIndex = state.lastLogIndex();
    appendAndReplicate();
  }

  /**
   * Runs and appends the command that continues a node's session in the log, and returns whether
   * there is one. Each command thus enters the log once and in order (dissertation, 6.3).
   *
   * @param follower the node that has forwarded the command, or null for the leader itself
   */
  private boolean appendNextCommandOf(@Nullable Progress follower) {
    String session = follower == null ? agreement.session() : follower.session;
    long number = state.lastSerialNumber(session) + 1;
    Json command = follower == null ? agreement.propose(number) : follower.commands.remove(number);
    if (command == null) {
      return false;
    }
    appendEntry(session, number, agreement.executeAsLeader(session, number, command, latestState));
    latestCommands.add(command);
    if (latestCommands.size() > MAX_SHOWN_COMMANDS) {
      latestCommands.remove();
    }
    if (follower != null) {
      follower.awaitedCommits.add(state.lastLogIndex());
    }
    // A follower that forms a quorum with the leader commits its own commands on receipt.
    if (follower == null || raft.quorumSize() > 2 || isWindowFull()) {
      awaitedIndex = state.lastLogIndex();
    }
    return true;
  }

  private void appendEntry(String session, long serialNumber, Changes changes) {
    LogEntry entry = LogEntry.of(state.currentTerm(), session, serialNumber, changes);
    state.appendAt(state.lastLogIndex() + 1, entry);
    changes.applyTo(latestState);
    addToWindow(entry);
  }

  private void addToWindow(LogEntry entry) {
    long bytes = MessageLimits.sizeOf(entry.content());
    window.add(bytes);
    windowBytes += bytes;
  }

  boolean isWindowFull() {
    return windowBytes >= WINDOW_BYTES;
  }

  /** Returns the JSON text of this term's last commands, by log index. The no-op's text is "". */
  Map<String, String> latestCommandsByIndex() {
    Map<String, String> commands = new LinkedHashMap<>();
    long index = state.lastLogIndex() - latestCommands.size();
    if (latestCommands.size() < MAX_SHOWN_COMMANDS) {
      commands.put(Long.toString(index), "");
    }
    for (Json command : latestCommands) {
      commands.put(Long.toString(++index), command.toString());
    }
    return commands;
  }

  /** Appends waiting commands while the window has room, and persists and replicates the log. */
  void appendAndReplicate() {
    // The nodes take turns, so that no node's commands starve.
    int idleNodes = 0;
    while (idleNodes < turns.size() && !isWindowFull()) {
      String node = turns.remove();
      turns.add(node);
      idleNodes = appendNextCommandOf(followers.get(node)) ? 0 : idleNodes + 1;
    }
    // The leader replicates entries while it is still writing them, but counts itself toward a
    // quorum only once they are durable (dissertation, 10.2.1).
    long lastLogIndex = state.lastLogIndex();
    raft.whenDurableInRole(
        this,
        () -> {
          durableIndex = lastLogIndex;
          commitAndScheduleSend();
        });
    commitAndScheduleSend();
  }

  /** Updates a follower's progress from its reply, and appends the commands that it forwarded. */
  void onAppended(String followerId, Appended reply) {
    Progress follower = Objects.requireNonNull(followers.get(followerId));
    Duration now = scheduler.now();
    follower.lastReplyAt = now;
    follower.allClientsWaiting = reply.allClientsWaiting();
    timing.recordRoundTrip(
        now.minusNanos(reply.requestSentAtNanos()).minusNanos(reply.replyDelayNanos()));
    if (reply.success()) {
      follower.matchIndex = Math.max(follower.matchIndex, reply.matchIndex());
      follower.nextIndex = Math.max(follower.nextIndex, follower.matchIndex + 1);
      if (follower.hasPartInFlight && follower.nextIndex == follower.matchIndex + 1) {
        continueRepair(follower, "the follower is ready for more of its backlog");
      }
    } else if (reply.requestSentAtNanos() >= follower.lastRepairAt.toNanos()) {
      // Instead of decrementing nextIndex step by step (§5.3), go straight back to the follower's
      // commit index. The logs match there unless the cluster has lost committed entries. In that
      // case, the follower rolls back and reports a lower commit index.
      follower.nextIndex = Math.min(reply.matchIndex(), state.lastLogIndex()) + 1;
      follower.matchIndex = Math.min(follower.matchIndex, reply.matchIndex());
      follower.lastRepairAt = now;
      continueRepair(follower, "the follower's log does not match");
    }
    storeCommands(follower, reply.proposal());
    appendAndReplicate();
  }

  private void storeCommands(Progress follower, Proposal proposal) {
    if (!proposal.session().equals(follower.session)) {
      follower.session = proposal.session();
      follower.commands.clear();
    }
    long serialNumber = proposal.prevSerialNumber();
    for (Json command : proposal.commands()) {
      if (++serialNumber > state.lastSerialNumber(follower.session)) {
        follower.commands.put(serialNumber, command);
      }
    }
  }

  /** Sends a follower the next part of the log at once, unless that part is too large to send. */
  private void continueRepair(Progress follower, String reason) {
    follower.hasPartInFlight = false;
    if (!needsOversizedSnapshot(follower)) {
      sendAppendEntries(follower, reason);
    } else {
      Notice.printOnce(
          follower.followerId
              + " cannot catch up, because the Raft snapshot exceeds the "
              + MessageLimits.MAX_SNAPSHOT_BYTES
              + " bytes that a message can carry; store less data");
    }
  }

  /** Returns whether the leader has discarded the follower's next entry (§7). */
  private boolean needsSnapshot(Progress follower) {
    return follower.nextIndex <= state.snapshot().lastIncludedIndex();
  }

  private boolean needsOversizedSnapshot(Progress follower) {
    return needsSnapshot(follower)
        && state.snapshot().data().length() > MessageLimits.MAX_SNAPSHOT_BYTES;
  }

  private boolean canSendEntriesTo(Progress follower) {
    return !follower.hasPartInFlight && !needsOversizedSnapshot(follower);
  }

  private void commitAndScheduleSend() {
    long commitIndex = commitIndexGiven(follower -> follower.matchIndex);
    long releasedIndex = commitIndex;
    for (Progress follower : followers.values()) {
      if (holdsWindow(follower)) {
        releasedIndex = Math.min(releasedIndex, follower.matchIndex);
      }
    }
    boolean wasFull = isWindowFull();
    while (state.lastLogIndex() - window.size() < releasedIndex) {
      windowBytes -= window.remove();
    }
    if (wasFull && !isWindowFull()) {
      // If writes complete at once, a direct call for each window could overflow the stack.
      scheduler.after(Duration.ZERO, () -> raft.leader().ifPresent(Leader::appendAndReplicate));
    }
    agreement.commitUpTo(commitIndex, state.lastLogIndex() - window.size());
    scheduleNextSend();
  }

  /**
   * Returns whether the entries that a follower lacks stay in the window, and thus in the log. A
   * full window waits only for a follower that owes its clients results, which a snapshot lacks.
   */
  private boolean holdsWindow(Progress follower) {
    boolean owesResults =
        !follower.awaitedCommits.isEmpty() || follower.matchIndex < follower.resultsIndex;
    return isActive(follower)
        && !needsOversizedSnapshot(follower)
        && (owesResults || !isWindowFull());
  }

  /**
   * Returns the commit index that will hold once the given follower has persisted the log up to an
   * index. Sending the result with the entries lets the follower commit a round trip earlier.
   */
  private long commitIndexOnceReplicatedTo(Progress receiver, long index) {
    return commitIndexGiven(follower -> follower == receiver ? index : follower.matchIndex);
  }

  /**
   * Returns the highest index that is committed if the followers have the given match indices (the
   * last rule for leaders in figure 2).
   */
  private long commitIndexGiven(ToLongFunction<Progress> matchIndexOf) {
    List<Long> matchIndices = new ArrayList<>();
    matchIndices.add(durableIndex);
    for (Progress follower : followers.values()) {
      matchIndices.add(matchIndexOf.applyAsLong(follower));
    }
    matchIndices.sort(Comparator.reverseOrder());
    long quorumIndex = matchIndices.get(raft.quorumSize() - 1);
    // An entry of an earlier term is committed only together with an entry of this term (§5.4.2).
    boolean advances =
        quorumIndex > agreement.commitIndex() && state.termAt(quorumIndex) == state.currentTerm();
    return advances ? quorumIndex : agreement.commitIndex();
  }

  private void scheduleNextSend() {
    followers.values().stream()
        .map(this::nextSendTime)
        .min(Duration::compareTo)
        .ifPresent(due -> raft.resetTimer(due.minus(scheduler.now()), this::sendDueMessages));
  }

  /** Returns the time at which a follower's next batch or heartbeat is due. It may be past. */
  private Duration nextSendTime(Progress follower) {
    if (!needsBatch(follower)) {
      return follower.lastSentAt.plus(timing.heartbeatInterval());
    }
    // A batch is complete if no command can join it, and the leader's share of the quorum is
    // durable. Waiting for the end of the interval would then gain nothing.
    boolean isBatchComplete =
        durableIndex == state.lastLogIndex()
            && (isWindowFull() || (follower.allClientsWaiting && agreement.allClientsWaiting()));
    return isBatchComplete ? follower.lastSentAt : follower.lastSentAt.plus(timing.batchInterval());
  }

  /** Returns whether a client is waiting for the effect of the next message to a follower. */
  private boolean needsBatch(Progress follower) {
    return canSendEntriesTo(follower)
        && (canCommitForwardedCommands(follower) || isAcknowledgementNeededFrom(follower));
  }

  /** Returns whether the next message would let a follower commit more of its clients' commands. */
  private boolean canCommitForwardedCommands(Progress follower) {
    return !follower.awaitedCommits.isEmpty()
        && follower.awaitedCommits.get(0)
            <= commitIndexOnceReplicatedTo(follower, state.lastLogIndex());
  }

  /** Returns whether a follower lacks an entry for which the window or a quorum needs it. */
  private boolean isAcknowledgementNeededFrom(Progress follower) {
    if (isWindowFull() && holdsWindow(follower)) {
      return follower.nextIndex <= state.lastLogIndex();
    }
    return awaitsAcknowledgements()
        && follower.nextIndex <= awaitedIndex
        && chosenFollowers().contains(follower);
  }

  private boolean awaitsAcknowledgements() {
    return agreement.commitIndex() < awaitedIndex;
  }

  /** Returns the most up-to-date followers, just enough to form a quorum with the leader. */
  private List<Progress> chosenFollowers() {
    List<Progress> ranked = new ArrayList<>(followers.values());
    ranked.sort((first, second) -> Long.compare(second.matchIndex, first.matchIndex));
    return ranked.subList(0, raft.quorumSize() - 1);
  }

  private void sendDueMessages() {
    if (state.isDiskFull() || !isInContactWithQuorum()) {
      // A leader that cannot commit steps down, so that clients stop waiting (dissertation, 6.2).
      raft.becomeLeaderless();
      return;
    }
    Duration now = scheduler.now();
    for (Progress follower : followers.values()) {
      if (nextSendTime(follower).compareTo(now) <= 0) {
        follower.lastSentAt = now;
        follower.allClientsWaiting = false;
        sendAppendEntries(follower, needsBatch(follower) ? "a batch is due" : "a heartbeat is due");
      }
    }
    scheduleNextSend();
  }

  /** Returns whether the leader and the followers that replied recently still form a quorum. */
  private boolean isInContactWithQuorum() {
    return 1 + followers.values().stream().filter(this::isActive).count() >= raft.quorumSize();
  }

  private boolean isActive(Progress follower) {
    return follower.lastReplyAt.plus(timing.quorumTimeout()).compareTo(scheduler.now()) >= 0;
  }

  /**
   * Returns whether the follower must acknowledge the message that is about to be sent. It need not
   * if the message only commits the commands that the follower has just forwarded.
   */
  private boolean expectsReplyFrom(Progress follower) {
    Duration silence = scheduler.now().minus(follower.lastReplyAt);
    return awaitsAcknowledgements()
        || isWindowFull()
        || !canCommitForwardedCommands(follower)
        || !timing.canSkipReplyAfter(silence);
  }

  /** Returns the index after which a batch begins. It repeats entries only if they are small. */
  private long prevLogIndexFor(Progress follower) {
    long snapshotIndex = state.snapshot().lastIncludedIndex();
    long lastSent = Math.max(follower.nextIndex - 1, snapshotIndex);
    long lastOmitted =
        Math.max(Math.max(follower.matchIndex, snapshotIndex), lastSent - MAX_REPEATED_ENTRIES);
    long repeatedBytes = 0;
    for (long index = lastOmitted + 1; index <= lastSent; index++) {
      repeatedBytes += MessageLimits.sizeOf(state.entry(index).content());
    }
    return canSendEntriesTo(follower) && repeatedBytes <= MAX_REPEATED_BYTES
        ? lastOmitted
        : lastSent;
  }

  /**
   * Sends a follower its next batch, preceded by the snapshot if it needs that too. While a part of
   * a backlog is unacknowledged, the message is empty. The follower rejects it if that part was
   * lost.
   */
  private void sendAppendEntries(Progress follower, String reason) {
    Duration now = scheduler.now();
    boolean isProbe = !canSendEntriesTo(follower);
    boolean sendsSnapshot = !isProbe && needsSnapshot(follower);
    if (sendsSnapshot) {
      follower.lastRepairAt = now;
    }
    long prevLogIndex = prevLogIndexFor(follower);
    boolean isFull =
        sendsSnapshot && state.snapshot().data().length() > MessageLimits.MAX_BATCH_BYTES;
    List<LogEntry> entries = isProbe || isFull ? List.of() : state.batchFrom(prevLogIndex + 1);
    long lastIndex = prevLogIndex + entries.size();
    follower.hasPartInFlight = lastIndex < state.lastLogIndex();
    AppendEntries message =
        new AppendEntries(
            state.currentTerm(),
            now.toNanos(),
            sendsSnapshot ? List.of(state.snapshot()) : List.of(),
            prevLogIndex,
            state.termAt(prevLogIndex),
            entries,
            Math.min(lastIndex, commitIndexOnceReplicatedTo(follower, lastIndex)),
            timing.roundTripEstimate().toNanos(),
            expectsReplyFrom(follower),
            /* hasMore= */ follower.hasPartInFlight);
    // Pipelining: the leader assumes that the message will arrive (dissertation, 10.2.2).
    follower.nextIndex = lastIndex + 1;
    if (follower.awaitedCommits.removeIf(index -> index <= message.leaderCommit())) {
      follower.resultsIndex = lastIndex;
    }
    raft.send(follower.followerId, message, reason);
  }
}
