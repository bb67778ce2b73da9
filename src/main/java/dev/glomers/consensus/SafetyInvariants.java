package dev.glomers.consensus;

import dev.glomers.consensus.PersistentState.LogEntry;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * States Raft's five safety properties (figure 3 of the paper) as invariants, which the simulator
 * checks across all servers after every event. It also describes the server to the visualizer.
 */
final class SafetyInvariants implements Observed {
  private final Raft raft;
  private final PersistentState state;

  /**
   * The index up to which log entries need no further checks, because they were checked after they
   * had been committed or are covered by a snapshot.
   */
  private long checkedIndex;

  private boolean hasBeenLeader;
  private boolean hasInstalledSnapshot;

  SafetyInvariants(Raft raft) {
    this.raft = raft;
    state = raft.state;
  }

  @Override
  public void invariants(Invariants always) {
    long commitIndex = raft.agreement.commitIndex();
    always.grows("the current term", state.currentTerm());
    always.grows("the commit index", commitIndex);
    always.holds("the log contains all committed entries", commitIndex <= state.lastLogIndex());
    always.holds("no entry is from a future term", state.lastLogTerm() <= state.currentTerm());
    if (raft.isLeader()) {
      hasBeenLeader = true;
      checkLeader(always);
    }
    long snapshotIndex = state.snapshot().lastIncludedIndex();
    if (snapshotIndex > checkedIndex) {
      hasInstalledSnapshot |= raft.followedLeaderId() != null;
      checkedIndex = snapshotIndex;
    }
    checkLog(always, commitIndex);
    reportCoveragePoints(always);
  }

  private void checkLeader(Invariants always) {
    long term = state.currentTerm();
    // Election Safety (§5.2): no term has two leaders.
    always.settles("the leader of term " + term, raft.cluster.self());
    // Leader Append-Only (§5.3): a leader's log never shrinks during its term.
    always.grows("the leader's last log index in term " + term, state.lastLogIndex());
  }

  private void checkLog(Invariants always, long commitIndex) {
    for (long index = checkedIndex + 1; index <= state.lastLogIndex(); index++) {
      LogEntry entry = state.entry(index);
      // Log Matching (§5.3): an index and a term determine an entry and the term of the preceding
      // entry. By induction, they determine the whole log up to that index.
      always.settles(
          List.of("the log entry with index and term", index, entry.term()),
          List.of(entry, "preceded by term", state.termAt(index - 1)));
      if (index <= commitIndex) {
        // State Machine Safety (§5.4.3): all servers apply the same entry at each index. A leader
        // commits only entries of its own log, so this also checks Leader Completeness (§5.4): the
        // leader's log contains all entries that were committed earlier.
        always.settles(List.of("the committed entry at index", index), entry);
        checkedIndex = index;
      }
    }
  }

  /** Names the states that a thorough simulation should reach, and reports which hold now. */
  private void reportCoveragePoints(Invariants always) {
    always.reaches("a follower installed a snapshot", () -> hasInstalledSnapshot);
    always.reaches(
        "a follower deleted conflicting log entries", state::hasDeletedConflictingEntries);
    always.reaches("a leader stepped down", () -> hasBeenLeader && !raft.isLeader());
  }

  @Override
  public Map<String, ?> shows() {
    Agreement<?> agreement = raft.agreement;
    Map<String, Object> summary = new LinkedHashMap<>();
    summary.put("committed", agreement.commitIndex());
    summary.put("log", state.lastLogIndex());
    summary.put("keys", agreement.keyCount());
    summary.put("term", raft.round());
    summary.put("role", describeRole());
    // The visualizer uses "has" and "added" to trace a client's command from node to node.
    Map<String, Long> loggedSerialNumbers = state.lastSerialNumbersAt(state.lastLogIndex());
    loggedSerialNumbers.remove(PersistentState.NO_OP_SESSION);
    summary.put("has", loggedSerialNumbers);
    summary.put("added", List.of(agreement.session(), agreement.lastSubmittedSerialNumber()));
    // The visualizer draws the log from the remaining entries. An entry holds no command, so
    // only the leader that created an entry can show its command.
    summary.put("snapshot", state.snapshot().lastIncludedIndex());
    summary.put("termStarts", firstIndexByRound());
    raft.leader().ifPresent(leader -> summary.put("commands", leader.latestCommandsByIndex()));
    return summary;
  }

  /** Returns the index of the first entry of each round in the log that follows the snapshot. */
  private Map<String, Long> firstIndexByRound() {
    Map<String, Long> firstIndices = new LinkedHashMap<>();
    long first = state.snapshot().lastIncludedIndex() + 1;
    for (long index = first; index <= state.lastLogIndex(); index++) {
      firstIndices.putIfAbsent(Long.toString(Terms.roundOf(state.termAt(index))), index);
    }
    return firstIndices;
  }

  /** Returns the server's role in the wording that the visualizer's scripts match. */
  private String describeRole() {
    if (raft.isLeader()) {
      return "leader";
    }
    if (raft.isCandidate()) {
      return "candidate";
    }
    String leaderId = raft.followedLeaderId();
    return leaderId == null ? "leaderless" : "follows " + leaderId;
  }
}
