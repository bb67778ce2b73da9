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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.ToLongFunction;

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

  /**
   * The size of the entries that the leader creates from one proposal, and from its own commands
   * before it waits for their commit. Changes can be far larger than commands, so a backlog waits
   * as commands.
   */
  private static final long WINDOW_BYTES = 4L * MessageLimits.MAX_BATCH_BYTES;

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

  /** The size of the entries of this node's own commands after {@link #windowEndIndex}. */
  private long windowBytes;

  /** The end of the last full window. This node's own commands wait until it is committed. */
  private long windowEndIndex;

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
    appendOwnCommands();
  }

  /** Appends and replicates the commands that this node's own clients have submitted. */
  void appendOwnCommands() {
    if (agreement.commitIndex() < windowEndIndex) {
      return;
    }
    windowBytes += append(agreement.prepareProposal());
    if (windowBytes >= WINDOW_BYTES) {
      windowBytes = 0;
      windowEndIndex = state.lastLogIndex();
    }
    awaitedIndex = state.lastLogIndex();
    persistAndReplicate();
  }

  /** Appends the commands that a follower has forwarded, and schedules their commit. */
  private void appendForwardedCommands(Progress follower, Proposal proposal) {
    long previousLastIndex = state.lastLogIndex();
    append(proposal);
    if (state.lastLogIndex() > previousLastIndex) {
      follower.awaitedCommits.add(state.lastLogIndex());
      // If the leader and this follower form a quorum, the follower commits the entries on receipt.
      // In a larger cluster, the leader must first collect the acknowledgements of other followers.
      if (raft.quorumSize() > 2) {
        awaitedIndex = state.lastLogIndex();
      }
    }
  }

  /**
   * Runs and appends the proposed commands that continue their session's sequence in the log, and
   * ignores the others. Each command thus enters the log once and in order (dissertation, 6.3).
   *
   * @return the size of the new entries. Once it fills a window, the remaining commands are ignored
   *     too, and their node proposes them again
   */
  private long append(Proposal proposal) {
    String session = proposal.session();
    long serialNumber = proposal.prevSerialNumber();
    long bytes = 0;
    for (Json command : proposal.commands()) {
      serialNumber++;
      if (bytes < WINDOW_BYTES && serialNumber == state.lastSerialNumber(session) + 1) {
        Changes changes = agreement.executeAsLeader(session, serialNumber, command, latestState);
        LogEntry entry = appendEntry(session, serialNumber, changes);
        bytes += entry.content().length() + MessageLimits.ENTRY_OVERHEAD_BYTES;
        latestCommands.add(command);
        if (latestCommands.size() > MAX_SHOWN_COMMANDS) {
          latestCommands.remove();
        }
      }
    }
    return bytes;
  }

  private LogEntry appendEntry(String session, long serialNumber, Changes changes) {
    LogEntry entry = LogEntry.of(state.currentTerm(), session, serialNumber, changes);
    state.appendAt(state.lastLogIndex() + 1, entry);
    changes.applyTo(latestState);
    return entry;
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

  private void persistAndReplicate() {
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
    appendForwardedCommands(follower, reply.proposal());
    persistAndReplicate();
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
    agreement.commitUpTo(commitIndexGiven(follower -> follower.matchIndex), discardableIndex());
    if (agreement.hasCommandsToPropose()) {
      appendOwnCommands();
    }
    scheduleNextSend();
  }

  /**
   * Returns the index up to which no active follower needs the log. A follower that received a
   * snapshot instead of the entries could not give its clients their results.
   */
  private long discardableIndex() {
    long index = state.lastLogIndex();
    for (Progress follower : followers.values()) {
      if (isActive(follower) && !needsSnapshot(follower)) {
        index = Math.min(index, follower.matchIndex);
      }
    }
    return index;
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
    // A batch is complete if neither node's clients can add a command, and the leader's share of
    // the quorum is durable. Waiting for the end of the interval would then gain nothing.
    boolean isBatchComplete =
        follower.allClientsWaiting
            && durableIndex == state.lastLogIndex()
            && agreement.allClientsWaiting();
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

  /** Returns whether a follower lacks an awaited entry and is chosen to complete its quorum. */
  private boolean isAcknowledgementNeededFrom(Progress follower) {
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
        || !canCommitForwardedCommands(follower)
        || !timing.canSkipReplyAfter(silence);
  }

  /** Returns the index after which a batch begins. It repeats entries only if it has room. */
  private long prevLogIndexFor(Progress follower) {
    long snapshotIndex = state.snapshot().lastIncludedIndex();
    long lastSent = Math.max(follower.nextIndex - 1, snapshotIndex);
    long lastOmitted =
        Math.max(Math.max(follower.matchIndex, snapshotIndex), lastSent - MAX_REPEATED_ENTRIES);
    boolean hasRoom =
        canSendEntriesTo(follower)
            && lastOmitted + state.batchFrom(lastOmitted + 1).size() == state.lastLogIndex();
    return hasRoom ? lastOmitted : lastSent;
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
    follower.awaitedCommits.removeIf(index -> index <= message.leaderCommit());
    raft.send(follower.followerId, message, reason);
  }
}
