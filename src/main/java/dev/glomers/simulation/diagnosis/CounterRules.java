package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Explains why a counter returned a wrong sum. An add carries no unique value that a {@link
 * Propagation} could trace, so these rules look at all messages that were sent to the reading node.
 *
 * @param clue its second operation is the wrong read, and its value is the expected sum
 */
record CounterRules(Clue clue, Transcript transcript) {
  Cause explain() {
    Operation read = clue.conflictingOperation();
    long sum = returnedSum(read);
    String symptom =
        clue.kind().equals("went-back")
            ? "%s read %d after it had read %d.".formatted(read.node(), sum, clue.value())
            : "%s read %d at the end, but the acknowledged adds sum to %d."
                .formatted(read.node(), sum, clue.value());
    StoreRules storeRules = new StoreRules(clue.kind(), transcript);
    boolean tooLow = sum < clue.value();
    Cause cause =
        storeRules
            .findCarelessWrite()
            .or(() -> tooLow ? storeRules.findStaleRead(read) : Optional.empty())
            .orElseGet(() -> tooLow ? explainLowSum(read) : explainHighSum());
    String observation = (symptom + " " + cause.observation()).strip();
    return new Cause(clue.kind(), observation, cause.remedy(), cause.evidence());
  }

  private static long returnedSum(Operation read) {
    Object sum = ((JepsenForm) read.request()).completionValue(read.result(Object.class));
    return ((Number) Objects.requireNonNull(sum)).longValue();
  }

  private Cause explainHighSum() {
    return new Cause(
        clue.kind(),
        "",
        "Is an add counted twice when a message is repeated or passed on, or is a negative add left"
            + " out?");
  }

  private Cause explainLowSum(Operation read) {
    String node = read.node();
    long sinceNanos = clue.originOperation().invokedAtNanos();
    Optional<Long> killNanos = transcript.firstKillNanos(node, sinceNanos, read.invokedAtNanos());
    if (killNanos.isPresent()) {
      String observation = "It was killed at " + Phrases.time(killNanos.get()) + ".";
      return new Cause(clue.kind(), observation, MissingValueRules.PERSIST_REMEDY);
    }

    List<TracedMessage> incoming =
        transcript.messagesBetweenServers().filter(message -> message.dest().equals(node)).toList();
    if (incoming.isEmpty() && anotherNodeReceivedAdds(node)) {
      String observation = "No node and no store ever sent it a message.";
      return new Cause(clue.kind(), observation, MissingValueRules.REPLICATE_REMEDY);
    }

    List<TracedMessage> dropped =
        incoming.stream()
            .filter(TracedMessage::wasDropped)
            .filter(message -> message.sentNanos() >= sinceNanos)
            .filter(message -> message.sentNanos() < read.completedAtNanos())
            .toList();
    // If only replies were dropped, the node knew that it lacked something and replied anyway.
    return dropped.stream().allMatch(TracedMessage::isReply)
        ? outdatedCopy(read, incoming)
        : lostUpdates(dropped);
  }

  private boolean anotherNodeReceivedAdds(String node) {
    return transcript
        .messages()
        .anyMatch(message -> message.hasType("add") && !message.dest().equals(node));
  }

  private Cause outdatedCopy(Operation read, List<TracedMessage> incoming) {
    String remedy =
        "Does the node reply from an old copy, leave out a node that it cannot reach, or let one"
            + " node's total replace another's?";
    List<TracedMessage> received =
        incoming.stream()
            .filter(message -> message.arrivedNanos() <= read.completedAtNanos())
            .toList();
    if (received.isEmpty()) {
      return new Cause(clue.kind(), "", remedy);
    }
    TracedMessage last = received.get(received.size() - 1);
    String observation =
        "The last message that it received came from %s at %s."
            .formatted(last.src(), Phrases.time(last.arrivedNanos()));
    return new Cause(clue.kind(), observation, remedy, last);
  }

  private Cause lostUpdates(List<TracedMessage> dropped) {
    return new Cause(
        clue.kind(),
        "Before that, %s dropped %s to it."
            .formatted(dropped.get(0).droppedBy(), Phrases.count(dropped.size(), "message")),
        "Does a later message make up for each lost one? Send each message again until it is"
            + " acknowledged, or send each node's own total again and again.",
        dropped.get(0),
        dropped.get(dropped.size() - 1));
  }
}
