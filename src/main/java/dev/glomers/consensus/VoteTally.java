package dev.glomers.consensus;

import java.util.HashSet;
import java.util.Set;

/**
 * Counts the replies to one request for votes or pre-votes.
 *
 * <p>A quorum of votes normally proves that the candidate holds every committed entry and has no
 * rival in its term (§5.2, §5.4.1). The vote of a <i>recovering</i> server, which has not caught up
 * with a leader since it started, proves neither: the server may have forgotten entries or a vote.
 * But another server then still holds those entries or has received that vote, and refuses the
 * candidate. A candidate that depends on a recovering voter therefore waits for all servers, and
 * treats any refusal as a veto.
 *
 * <p>The wait is bounded, so writes may be lost if that other server is unreachable. Closing this
 * gap needs an operator, because a server with an empty disk looks like one that starts late. For
 * that reason, TigerBeetle has a separate {@code recover} command, and an etcd follower exits when
 * it finds that it has lost entries.
 */
final class VoteTally {
  private final int clusterSize;
  private final int quorumSize;
  private final Set<String> granted = new HashSet<>();

  /** The servers that have granted the request while they were not recovering. */
  private final Set<String> trusted = new HashSet<>();

  /** The servers that have refused the request. Some of them may have granted a retry. */
  private final Set<String> refused = new HashSet<>();

  VoteTally(int clusterSize, int quorumSize) {
    this.clusterSize = clusterSize;
    this.quorumSize = quorumSize;
  }

  void recordGrant(String voter, boolean isRecovering) {
    granted.add(voter);
    if (!isRecovering) {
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

  boolean hasVeto() {
    return !granted.containsAll(refused);
  }
}
