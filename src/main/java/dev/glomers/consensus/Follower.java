package dev.glomers.consensus;

import dev.glomers.consensus.Messages.AppendEntries;
import dev.glomers.consensus.Messages.Appended;
import dev.glomers.consensus.Messages.Proposal;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.consensus.PersistentState.Snapshot;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of Raft's log replication (§5.3), for one leader in one term.
 *
 * <p>A follower forwards its clients' commands in its replies to the leader. It delays each reply
 * until just before the leader's next message is due, so that the reply carries as many commands as
 * possible. It replies earlier once all of its clients are waiting, because then no further command
 * can arrive. If the leader expects no reply, the follower replies only if it has commands.
 */
final class Follower {
  /** The number of early replies that commands may cause between two messages of the leader. */
  private static final int MAX_EARLY_REPLIES = 8;

  /** Each reply repeats the commands that the log lacks, unless they exceed this size. */
  private static final int MAX_REPEATED_BYTES = 1024;

  private final Raft raft;
  private final PersistentState state;
  private final Agreement<?> agreement;
  private final TimingPolicy timing;
  private final Scheduler scheduler;
  final String leaderId;

  /** The leader's clock when it sent its latest message. Replies echo this value. */
  private long lastMessageSentAtNanos;

  /** This node's clock when the leader's latest message arrived. */
  private Duration lastMessageReceivedAt = Duration.ZERO;

  /** Whether this log contained the prevLogIndex and prevLogTerm of the leader's latest message. */
  private boolean lastMessageMatched;

  /** The highest index up to which this log is known to match the leader's log. */
  private long matchIndex;

  /** The timer of a delayed reply to the leader, or null if no reply is scheduled. */
  private Scheduler.@Nullable Timer replyTimer;

  /** Whether this follower has withheld the regular reply to the leader's latest message. */
  private boolean hasWithheldReply;

  /**
   * Whether this follower has scheduled or sent an extra reply to the leader's latest message, in
   * order to forward commands that arrived after the regular reply.
   */
  private boolean hasExtraReply;

  /** The number of {@linkplain #MAX_EARLY_REPLIES early replies} since the leader's message. */
  private int earlyReplyCount;

  /** All commands up to this serial number have been sent to this leader at least once. */
  private long lastForwardedSerialNumber;

  /** When the forwarded commands count as lost, unless the leader appends one of them before. */
  private Duration retryAt = Duration.ZERO;

  Follower(Raft raft, String leaderId) {
    this.raft = raft;
    this.leaderId = leaderId;
    state = raft.state;
    agreement = raft.agreement;
    timing = raft.timing;
    scheduler = raft.scheduler;
  }

  /** Returns whether a message from the leader has arrived within the last election timeout. */
  boolean isLeaderAlive() {
    return lastMessageReceivedAt.plus(timing.electionTimeout()).compareTo(scheduler.now()) > 0;
  }

  /**
   * Makes sure that a newly submitted command reaches the leader. The command normally travels with
   * the next regular reply. If the leader is idle, the follower sends an extra reply for it.
   */
  void onCommandSubmitted() {
    Duration interval = timing.expectedBatchInterval();
    if (earlyReplyCount < MAX_EARLY_REPLIES
        && (interval.isZero() || agreement.allClientsWaiting())) {
      earlyReplyCount++;
      replyNow();
    } else if (hasWithheldReply) {
      hasWithheldReply = false;
      replyWithin(lastMessageReceivedAt.plus(timing.replyDelay()).minus(scheduler.now()));
    } else if (replyTimer == null && !hasExtraReply) {
      // If the leader sends again within one and a half intervals, no extra reply is needed.
      Duration deadline = lastMessageReceivedAt.plus(interval.multipliedBy(3).dividedBy(2));
      hasExtraReply = true;
      replyWithin(deadline.minus(scheduler.now()));
    }
  }

  /** Handles a message from the leader: the receiver's rules for AppendEntries in figure 2. */
  void onAppendEntries(AppendEntries message) {
    timing.setRoundTripEstimate(Duration.ofNanos(message.roundTripNanos()));
    if (hasExtraReply) {
      cancelReplyTimer();
      hasExtraReply = false;
    }
    earlyReplyCount = 0;
    lastMessageSentAtNanos = message.sentAtNanos();
    lastMessageReceivedAt = scheduler.now();

    message.snapshot().forEach(this::installSnapshot);
    lastMessageMatched = state.containsEntry(message.prevLogIndex(), message.prevLogTerm());
    if (lastMessageMatched) {
      acceptEntries(message);
    }

    // A follower that is behind replies at once, so that the leader can repair its log quickly.
    boolean isCaughtUp = lastMessageMatched && message.snapshot().isEmpty() && !message.hasMore();
    hasWithheldReply = isCaughtUp && !message.expectsReply() && !agreement.hasCommandsToPropose();
    if (!hasWithheldReply) {
      replyWithin(isCaughtUp && !mayFillWindow(message) ? timing.replyDelay() : Duration.ZERO);
    }
    // This check runs after the entries are committed, because a commit may free a waiting client.
    raft.whenDurableInRole(this, this::replyEarlyIfAllClientsWait);
  }

  /** Returns whether a batch is so large that the leader's window may wait for its reply. */
  private static boolean mayFillWindow(AppendEntries batch) {
    return batch.entries().stream().mapToLong(entry -> MessageLimits.sizeOf(entry.content())).sum()
        >= Leader.WINDOW_BYTES / 2;
  }

  /**
   * Replaces the log and the state machine with the leader's snapshot. If the log already contains
   * the snapshot's last entry, the log stays, because this follower may have acknowledged later
   * entries (figure 13, rule 6).
   */
  private void installSnapshot(Snapshot snapshot) {
    if (!state.containsEntry(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm())) {
      state.replaceLog(snapshot, List.of());
      agreement.restoreFromSnapshot();
      Consensus.LOG.debugf("installed a snapshot up to log index %s", agreement.commitIndex());
    }
  }

  /**
   * Appends the leader's new entries, which deletes conflicting entries (§5.3), and advances the
   * commit index once the entries are durable.
   */
  private void acceptEntries(AppendEntries message) {
    long index = message.prevLogIndex();
    for (LogEntry entry : message.entries()) {
      index++;
      if (!state.containsEntry(index, entry.term())) {
        state.appendAt(index, entry);
        if (entry.session().equals(agreement.session())) {
          retryAt = lastMessageReceivedAt.plus(timing.electionTimeout());
        }
      }
    }
    matchIndex = Math.max(matchIndex, index);
    long commitIndex = Math.min(message.leaderCommit(), index);
    raft.whenDurableInRole(this, () -> agreement.commitUpTo(commitIndex, commitIndex));
    if (!message.hasMore()) {
      raft.finishRecovery();
    }
  }

  private void replyEarlyIfAllClientsWait() {
    if (replyTimer != null && agreement.allClientsWaiting()) {
      replyNow();
    }
  }

  /**
   * Replies to the leader after the given delay, or at once if the delay is not positive. A reply
   * that is already scheduled is not postponed.
   */
  private void replyWithin(Duration delay) {
    if (delay.isZero() || delay.isNegative()) {
      replyNow();
    } else if (replyTimer == null) {
      replyTimer = scheduler.after(delay, this::replyNow);
    }
  }

  /** Replies to the leader's latest message as soon as this node's log is durable. */
  private void replyNow() {
    cancelReplyTimer();
    // These values are read before the write, because later entries may not be durable after it.
    boolean success = lastMessageMatched;
    long index = success ? matchIndex : agreement.commitIndex();
    raft.whenDurableInRole(
        this,
        () -> {
          Appended reply =
              new Appended(
                  state.currentTerm(),
                  lastMessageSentAtNanos,
                  scheduler.now().minus(lastMessageReceivedAt).toNanos(),
                  success,
                  index,
                  nextProposal(),
                  agreement.allClientsWaiting());
          String reason =
              hasExtraReply ? "it has client commands to forward" : "the leader expects a reply";
          raft.send(leaderId, reply, reason);
        });
  }

  /** Returns the commands for a reply. The leader keeps a backlog, so it is forwarded only once. */
  private Proposal nextProposal() {
    Proposal all = agreement.prepareProposal();
    List<Json> commands = all.commands();
    long lastLogged = all.prevSerialNumber();
    int sent = (int) Math.max(0, Math.min(lastForwardedSerialNumber - lastLogged, commands.size()));
    lastForwardedSerialNumber = lastLogged + commands.size();
    long sentBytes = commands.stream().limit(sent).mapToLong(MessageLimits::sizeOf).sum();
    if (sentBytes > MAX_REPEATED_BYTES && scheduler.now().compareTo(retryAt) < 0) {
      return new Proposal(
          all.session(), lastLogged + sent, commands.subList(sent, commands.size()));
    }
    retryAt = scheduler.now().plus(timing.electionTimeout());
    return all;
  }

  private void cancelReplyTimer() {
    if (replyTimer != null) {
      replyTimer.cancel();
      replyTimer = null;
    }
  }
}
