package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import java.util.Optional;

/** Explains wrong data, in any workload, by the absence of all messages between the servers. */
public final class NoCommunicationRule {
  private NoCommunicationRule() {}

  public static Optional<Finding> find(RunRecord record) {
    if (!record.nodesNeverCommunicated()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.NOT_REPLICATED,
                "The %d nodes never exchanged a message, with each other or with a store."
                    .formatted(record.nodes().size()))
            .withRemedy(Remedies.REPLICATE));
  }
}
