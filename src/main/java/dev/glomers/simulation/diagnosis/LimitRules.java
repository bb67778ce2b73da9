package dev.glomers.simulation.diagnosis;

import dev.glomers.part.Figures;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Explains why a run exceeded a limit on the number of messages or on latency. */
record LimitRules(Run run, History history, Transcript transcript) {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int LISTED_MESSAGE_TYPES = 3;

  /** A value that needs more hops than this is slow because of the topology. */
  private static final int MAX_REASONABLE_HOPS = 4;

  /** Lists the most common types of messages and, for broadcast, how often one value was sent. */
  Cause explainMessageCount() {
    String observation =
        "The servers sent %s messages for each operation."
            .formatted(Figures.format(run.serverMessagesPerOperation()));
    Optional<Clue> sample = firstBroadcast();
    List<TracedMessage> carriers =
        sample.map(clue -> new Propagation(clue, transcript).carriers()).orElse(List.of());
    if (!carriers.isEmpty()) {
      observation +=
          " They used %s%d messages to carry %s to %s."
              .formatted(
                  transcript.isComplete() ? "" : "at least ",
                  carriers.size(),
                  sample.orElseThrow().describeValue(),
                  Phrases.count(countReceivers(carriers), "node"));
    }
    return new Cause(
        Cause.TOO_MANY_MESSAGES, observation, remedyFor(carriers), mostCommonMessageTypes());
  }

  /** Returns the first broadcast value, which serves as a sample of how all values spread. */
  private Optional<Clue> firstBroadcast() {
    for (Operation operation : history.operations()) {
      if (operation.name().equals("broadcast")) {
        return Optional.ofNullable((Integer) ((JepsenForm) operation.request()).invocationValue())
            .map(value -> new Clue(Cause.TOO_MANY_MESSAGES, operation, operation, value));
      }
    }
    return Optional.empty();
  }

  private static String remedyFor(List<TracedMessage> carriers) {
    long links =
        carriers.stream().map(message -> List.of(message.src(), message.dest())).distinct().count();
    if (carriers.size() > 2 * links) {
      return "The value went over the same links again and again: pass a value on only when it is"
          + " new to the node, and stop when it is acknowledged.";
    }
    // A spanning tree needs one link for each receiver.
    if (links > 1.5 * countReceivers(carriers)) {
      return "A node receives the value from several neighbors: which links could you do without?";
    }
    return "Could one message carry several values, or several acknowledgements?";
  }

  private static long countReceivers(List<TracedMessage> carriers) {
    return carriers.stream().map(TracedMessage::dest).distinct().count();
  }

  private List<String> mostCommonMessageTypes() {
    Map<String, Long> counts = new TreeMap<>();
    transcript
        .messagesBetweenServers()
        .forEach(message -> counts.merge(message.type(), 1L, Long::sum));
    long total = counts.values().stream().mapToLong(Long::longValue).sum();
    return counts.entrySet().stream()
        .sorted(Comparator.comparingLong(type -> -type.getValue()))
        .limit(LISTED_MESSAGE_TYPES)
        .map(type -> 100 * type.getValue() / total + " % of the messages are " + type.getKey())
        .toList();
  }

  /** Splits the delay of the slowest value into time in the network and time inside nodes. */
  Cause explainLatency(Clue slowest) {
    Propagation propagation = new Propagation(slowest, transcript);
    List<TracedMessage> path = propagation.path();
    if (path.isEmpty()) {
      long millis = (propagation.readNanos() - propagation.writeNanos()) / NANOS_PER_MILLI;
      String observation =
          "%s still lacked %s %d ms after %s received it."
              .formatted(
                  propagation.reader(), slowest.describeValue(), millis, propagation.origin());
      return new Cause(slowest.kind(), observation, "");
    }
    long arrivedNanos = path.get(path.size() - 1).arrivedNanos();
    long totalMillis = (arrivedNanos - propagation.writeNanos()) / NANOS_PER_MILLI;
    long networkNanos = path.stream().mapToLong(hop -> hop.arrivedNanos() - hop.sentNanos()).sum();
    long networkMillis = networkNanos / NANOS_PER_MILLI;
    String observation =
        ("The slowest, %s, took %d ms from %s to %s: %d ms in the network, in %s, and %d ms waiting"
                + " in nodes.")
            .formatted(
                slowest.describeValue(),
                totalMillis,
                propagation.origin(),
                propagation.reader(),
                networkMillis,
                Phrases.count(path.size(), "hop"),
                totalMillis - networkMillis);
    String remedy =
        2 * networkMillis > totalMillis || path.size() > MAX_REASONABLE_HOPS
            ? "Each hop costs the network's latency, and you need not use the topology that you are"
                + " given."
            : "How long does a node keep a value before it sends it on? Or is this machine busy?";
    return new Cause(slowest.kind(), observation, remedy, propagation.timeline());
  }
}
