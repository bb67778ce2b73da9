package dev.glomers.simulation.diagnosis.linkv;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.linkv.RaftHistory.Round;
import dev.glomers.simulation.diagnosis.linkv.RaftMessage.Kind;
import dev.glomers.simulation.workload.SkippedCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds that the leaders of a Raft cluster are deposed again and again in a run without faults. */
record UnstableLeaderRule(RunRecord record, RaftHistory raft) {
  /** The fewest leaders that must be deposed without a fault before that counts as a pattern. */
  private static final int MIN_DEPOSED_LEADERS = 4;

  Optional<Finding> find() {
    if (raft.all().stream().anyMatch(message -> message.traced().wasDropped())
        || !record.nodes().stream().allMatch(record::wasAlwaysUp)
        || record.run().skippedChecks().stream()
            .anyMatch(SkippedCheck.MachineOverloaded.class::isInstance)) {
      return Optional.empty();
    }
    List<Finding> challenges = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Round leadership : raft.leaderships()) {
      raft.firstChallengeTo(leadership)
          .filter(challenge -> challenge.kind() == Kind.VOTE_REQUEST)
          .flatMap(challenge -> explainChallenge(leadership, challenge))
          .ifPresent(challenges::add);
    }
    challenges.forEach(challenge -> counts.merge(challenge.remedy(), 1, Integer::sum));
    String symptom =
        "The leader changed %d times, although there was no fault."
            .formatted(raft.leaderships().size() - 1);
    return challenges.stream()
        .filter(challenge -> counts.getOrDefault(challenge.remedy(), 0) >= MIN_DEPOSED_LEADERS)
        .findFirst()
        .map(challenge -> challenge.after(symptom));
  }

  private static Optional<Finding> explainChallenge(Round leadership, RaftMessage challenge) {
    String node = challenge.src();
    if (node.equals(leadership.node())) {
      return Optional.of(
          Finding.of(
                  Mistake.REFUSES_REQUESTS,
                  "%s began an election while it was the leader itself.".formatted(node))
              .withRemedy(
                  "A leader must ignore its election timer. If it steps down for lack of"
                      + " acknowledgments, check that each of them resets that deadline.")
              .citing(leadership.first().traced(), challenge.traced()));
    }
    List<RaftMessage> received =
        leadership.requests().stream()
            .filter(sent -> sent.dest().equals(node) && sent.arrivedNanos() < challenge.sentNanos())
            .toList();
    if (received.isEmpty()) {
      return Optional.empty();
    }
    RaftMessage last = received.get(received.size() - 1);
    long silenceNanos = challenge.sentNanos() - last.arrivedNanos();
    long spanNanos = last.arrivedNanos() - received.get(0).arrivedNanos();
    // The follower has ignored the appends if it waited hardly longer than their usual interval.
    boolean ignoredAppends =
        received.size() > 2 && silenceNanos < 1.5 * spanNanos / (received.size() - 1);
    return Optional.of(
        Finding.of(
                Mistake.REFUSES_REQUESTS,
                "%s began an election %d ms after an append from the leader %s had reached it."
                    .formatted(node, silenceNanos / 1_000_000, leadership.node()))
            .withRemedy(
                ignoredAppends
                    ? "The appends arrived regularly. Reset the election timer on every append from"
                        + " the current leader, even on an empty or a rejected one."
                    : "A leader must send heartbeats to all followers, also when it has no entries,"
                        + " and several times within the shortest election timeout.")
            .citing(last.traced(), challenge.traced()));
  }
}
