package dev.glomers.consensus;

import java.util.HashSet;
import java.util.Set;

/**
 * Counts the replies to a server's requests for votes or pre-votes, and decides whether it has won.
 *
 * <p>A quorum of votes normally proves that the candidate holds every committed entry (§5.4.1). The
 * vote of a <i>recovering</i> server, which has not caught up with a leader since it started, does
 * not: the server may have forgotten entries. But another server then still holds those entries,
 * and refuses the candidate.
 *
 * <p>Invariant: a candidate that depends on a recovering voter wins only if no server's refusal
 * stands at the end of the veto timeout. {@link #isNewCluster} and {@link #MAX_VETOES} are the only
 * exceptions.
 *
 * <p>Writes may thus be lost if that other server is unreachable. Closing this gap needs an
 * operator, because a server with an empty disk looks like one that starts late. For that reason,
 * TigerBeetle has a separate {@code recover} command, and an etcd follower exits when it finds that
 * it has lost entries.
 */
final class VoteTally {
  /**
   * A candidate yields to this many vetoes without finding a leader, and ignores further ones. The
   * refusing server has then had ample time to win an election, and evidently reaches no quorum.
   */
  private static final int MAX_VETOES = 8;

  private final int clusterSize;
  private final int quorumSize;
  private final Set<String> granted = new HashSet<>();

  /** The servers that have granted the request and are assumed to have forgotten nothing. */
  private final Set<String> trusted = new HashSet<>();

  /** The servers that have refused the request. Some of them may have granted a retry. */
  private final Set<String> refused = new HashSet<>();

  /**
   * Whether the candidate knows of no earlier election. Those who grant its pre-vote know of none
   * either, or it would adopt their term. Such a quorum looks like a new cluster, and does not wait
   * for slow starters.
   */
  private boolean isNewCluster;

  private int vetoesWithoutLeader;

  VoteTally(int clusterSize, int quorumSize) {
    this.clusterSize = clusterSize;
    this.quorumSize = quorumSize;
  }

  void beginElection(long currentTerm) {
    isNewCluster = currentTerm == 0;
  }

  void clearReplies() {
    granted.clear();
    trusted.clear();
    refused.clear();
  }

  void recordLeaderFound() {
    vetoesWithoutLeader = 0;
  }

  void recordGrant(String voter, boolean isRecovering) {
    granted.add(voter);
    if (!isRecovering || isNewCluster) {
      trusted.add(voter);
    }
  }

  void recordRefusal(String voter) {
    refused.add(voter);
  }

  boolean hasGranted(String voter) {
    return granted.contains(voter);
  }

  boolean hasQuorum() {
    return granted.size() >= quorumSize;
  }

  /** Returns whether the candidate has won even if a recovering voter has forgotten something. */
  boolean isConclusive() {
    return trusted.size() >= quorumSize || granted.size() == clusterSize;
  }

  /** Returns whether a candidate with an inconclusive quorum has won, and counts a veto if not. */
  boolean decideAfterVetoTimeout() {
    boolean isVetoed = !granted.containsAll(refused) && vetoesWithoutLeader < MAX_VETOES;
    if (isVetoed) {
      vetoesWithoutLeader++;
    }
    return !isVetoed;
  }
}
