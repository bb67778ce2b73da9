package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import java.util.Optional;

/**
 * The entry to the rules for nodes that implement Raft. {@link RaftMessage} recognizes the
 * messages, and {@link RaftHistory} groups them into elections and leaderships. Then:
 *
 * <ul>
 *   <li>{@link RaftSafetyRules} explains wrong data by a broken rule of the paper's Figure 2;
 *   <li>{@link RaftReplyRules} explains wrong data by a leader that answered too early;
 *   <li>{@link RaftElectionRules} explains why no leader is elected;
 *   <li>{@link UnstableLeaderRule} explains why no leader stays;
 *   <li>{@link RaftProgressRules} finds the step at which requests stop under a stable leader.
 * </ul>
 */
public final class RaftRules {
  private RaftRules() {}

  /** Explains a call that timed out, or that a node refused because it is not available. */
  public static Optional<Finding> explainFailedCall(ClientCall call, RunRecord record) {
    boolean isOfKvStore = call.type().matches("read|write|cas") && RequestRoutes.keyOf(call) >= 0;
    if (!(isOfKvStore || call.hasType("txn")) || !lackedLeader(call)) {
      return Optional.empty();
    }
    RaftHistory raft = new RaftHistory(record);
    // After a broken safety rule the logs differ, and any stall may be its consequence.
    return Finding.first(
            () -> findMissingElection(call, record),
            () -> new RaftElectionRules(record, raft).findMissingLeader(call),
            () ->
                new RaftProgressRules(record, raft)
                    .find(
                        record.clientCalls().stream()
                            .filter(other -> other.operation() != null && lackedLeader(other))
                            .filter(
                                other -> other.timedOut() == call.timedOut() || isEarly(call, raft))
                            .toList()),
            new UnstableLeaderRule(record, raft)::find)
        .map(stall -> new RaftSafetyRules(record, raft, call).findBrokenRule().orElse(stall));
  }

  /** Finds nodes that wait for a leader, but never try to elect one. */
  private static Optional<Finding> findMissingElection(ClientCall call, RunRecord record) {
    if (!mentionsLeader(call)
        || !record.serverMessages().isEmpty()
        || record.clientCalls().stream()
            .anyMatch(other -> other.operation() != null && other.isOk())) {
      return Optional.empty();
    }
    return Optional.of(
        record.nodes().size() == 1
            ? Finding.of(
                    Mistake.REFUSES_REQUESTS,
                    "The only node refused every request, because it never became the leader.")
                .withRemedy(
                    "A candidate's own vote can be a majority. Count the votes when the election"
                        + " begins, and not only when a reply arrives.")
            : Finding.of(
                    Mistake.REFUSES_REQUESTS,
                    "The nodes refused every request for lack of a leader, but never sent each"
                        + " other a message, so no election began.")
                .withRemedy(
                    "Check that the election timer is started, that it can expire and take its"
                        + " lock, and that the peers are taken from init and not before it."));
  }

  /** Returns whether a call came before the first leader, so that it was bound to fail. */
  private static boolean isEarly(ClientCall call, RaftHistory raft) {
    return raft.newestLeadershipAt(call.startNanos()).isEmpty();
  }

  /** Returns whether a call failed in a way in which calls fail when no leader serves them. */
  private static boolean lackedLeader(ClientCall call) {
    if (!call.gotError()) {
      return call.timedOut();
    }
    return call.result("code").isInteger(ErrorCode.TEMPORARILY_UNAVAILABLE.code())
        || call.result("code").isInteger(ErrorCode.TIMEOUT.code())
        || mentionsLeader(call);
  }

  private static boolean mentionsLeader(ClientCall call) {
    return call.gotError() && call.result("text").text().matches("(?is).*leader.*");
  }
}
