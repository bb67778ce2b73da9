package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import java.util.List;

/** Splits the delay of the slowest value into time in the network and time inside nodes. */
public final class LatencyRule {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** A value that needs more hops than this is slow because of the topology. */
  private static final int MAX_REASONABLE_HOPS = 4;

  private LatencyRule() {}

  public static Finding explain(Clue slowest, RunRecord record) {
    ValueSearch search = new ValueSearch(record);
    return Propagation.of(slowest, record, search)
        .filter(propagation -> !propagation.path().isEmpty() && search.isReliable())
        .map(LatencyRule::explainPath)
        .orElseGet(() -> describe(slowest));
  }

  private static Finding describe(Clue slowest) {
    Operation write = slowest.originOperation();
    Operation read = slowest.conflictingOperation();
    long millis = (read.invokedAtNanos() - write.invokedAtNanos()) / NANOS_PER_MILLI;
    return Finding.of(
        Mistake.UNPROVEN,
        "%s still lacked %s %d ms after %s had received it."
            .formatted(read.node(), ClientValue.of(slowest), millis, write.node()));
  }

  private static Finding explainPath(Propagation propagation) {
    List<TracedMessage> path = propagation.path();
    long arrivedNanos = path.get(path.size() - 1).arrivedNanos();
    long totalMillis = (arrivedNanos - propagation.write().startNanos()) / NANOS_PER_MILLI;
    long networkNanos = path.stream().mapToLong(hop -> hop.arrivedNanos() - hop.timeNanos()).sum();
    long networkMillis = networkNanos / NANOS_PER_MILLI;
    String claim =
        ("The slowest, %s, took %d ms from %s to %s: %d ms in the network, in %s, and %d ms waiting"
                + " in nodes.")
            .formatted(
                propagation.value(),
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
            : "Shorten the time for which a node keeps a value before it sends the value on.";
    return Finding.of(Mistake.SLOW_PROPAGATION, claim)
        .withRemedy(remedy)
        .citing(propagation.evidence());
  }
}
