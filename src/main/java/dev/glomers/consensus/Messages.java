package dev.glomers.consensus;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.consensus.PersistentState.Snapshot;
import dev.glomers.protocol.Json;
import java.util.List;

/**
 * The messages that Raft nodes exchange. They correspond to the RPCs of figure 2 of the Raft paper,
 * but each request and each reply is a separate one-way message.
 */
final class Messages {
  private Messages() {}

  /**
   * A candidate's request for a vote (figure 2).
   *
   * @param term the term in which the candidate wants to become leader
   * @param sentAtNanos the candidate's clock when it sent the request. The reply echoes the
   *     request, so the candidate can measure the round-trip time
   * @param preVote whether the candidate only asks how the receiver would vote, which changes
   *     neither the receiver's term nor its vote (dissertation, 9.6)
   * @param lastLogIndex the index of the candidate's last log entry
   * @param lastLogTerm the term of the candidate's last log entry
   */
  record RequestVote(
      long term,
      @JsonProperty("at_nanos") long sentAtNanos,
      @JsonProperty("trial") boolean preVote,
      @JsonProperty("last_index") long lastLogIndex,
      @JsonProperty("last_term") long lastLogTerm) {}

  /**
   * The reply to a {@link RequestVote} (figure 2).
   *
   * @param term the voter's current term
   * @param recovering whether the voter has yet to catch up with a leader since it started
   */
  record Vote(
      @JsonProperty("asked") RequestVote request,
      long term,
      @JsonProperty("granted") boolean voteGranted,
      boolean recovering) {}

  /**
   * The leader's message to a follower, which replicates log entries and serves as a heartbeat. It
   * combines the paper's AppendEntries (figure 2) and InstallSnapshot (figure 13).
   *
   * @param sentAtNanos the leader's clock when it sent the message
   * @param snapshot the snapshot that precedes the entries, if the follower may lack entries that
   *     the leader has already discarded; otherwise empty
   * @param prevLogIndex the index of the log entry that immediately precedes {@code entries}
   * @param prevLogTerm the term of the entry at {@code prevLogIndex}
   * @param leaderCommit the index up to which the log is committed once the follower has persisted
   *     these entries. It may exceed the leader's own commit index, if the follower completes a
   *     quorum
   * @param roundTripNanos the leader's estimate of how long a round trip may take
   * @param expectsReply whether the leader needs an acknowledgement of this message. If it does
   *     not, the follower acknowledges the entries in whichever reply it sends next
   * @param hasMore whether the leader's log continues after these entries
   */
  record AppendEntries(
      long term,
      @JsonProperty("at_nanos") long sentAtNanos,
      List<Snapshot> snapshot,
      @JsonProperty("prev_index") long prevLogIndex,
      @JsonProperty("prev_term") long prevLogTerm,
      List<LogEntry> entries,
      @JsonProperty("commit") long leaderCommit,
      @JsonProperty("trip_nanos") long roundTripNanos,
      @JsonProperty("expects_reply") boolean expectsReply,
      @JsonProperty("has_more") boolean hasMore) {}

  /**
   * A follower's reply to the latest {@link AppendEntries} that it has received (figure 2). The
   * reply also forwards the commands of the follower's clients, so a follower may reply to one
   * message several times.
   *
   * @param term the follower's current term
   * @param requestSentAtNanos the {@code sentAtNanos} of the leader's message
   * @param replyDelayNanos the time between the arrival of the leader's message and this reply
   * @param success whether the follower's log matched the message's {@code prevLogIndex} and {@code
   *     prevLogTerm}
   * @param matchIndex on success, the index up to which the follower's log matches the leader's and
   *     is durable. On failure, the follower's commit index, up to which the logs match unless the
   *     cluster has lost committed entries. A follower that notices such a loss rolls back
   * @param proposal the commands that the follower wants the leader to append
   * @param allClientsWaiting whether all of the follower's clients are waiting for replies, so that
   *     delaying the next batch would gain nothing
   */
  record Appended(
      long term,
      @JsonProperty("at_nanos") long requestSentAtNanos,
      @JsonProperty("waited_nanos") long replyDelayNanos,
      @JsonProperty("matches") boolean success,
      @JsonProperty("index") long matchIndex,
      @JsonProperty("requests") Proposal proposal,
      @JsonProperty("all_clients_wait") boolean allClientsWaiting) {}

  /**
   * Client commands that a node wants the leader to append, because the node's own log does not
   * contain them yet.
   *
   * @param session identifies the incarnation of the node that received the commands from clients
   * @param prevSerialNumber the serial number that precedes those of the proposed commands
   */
  record Proposal(
      String session, @JsonProperty("present") long prevSerialNumber, List<Json> commands) {
    static final Proposal EMPTY = new Proposal("", 0, List.of());
  }
}
