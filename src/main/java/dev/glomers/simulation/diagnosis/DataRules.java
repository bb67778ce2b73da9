package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import java.util.Optional;

/** The rules that explain wrong data in one workload. */
interface DataRules {
  /** Returns a mistake that the run proves and that accounts for an anomaly, if there is one. */
  Optional<Finding> findMistake(Anomaly anomaly);

  /** Says what was observed, for an anomaly whose cause the run does not prove. */
  default Finding describe(Anomaly anomaly) {
    return Symptoms.describe(anomaly);
  }

  /** Recognizes the workload by the clients' requests. */
  static DataRules forWorkloadOf(RunRecord record) {
    if (record.transcript().isComplete()) {
      for (ClientCall call : record.clientCalls()) {
        DataRules rules =
            switch (call.type()) {
              case "generate" -> new IdRules(record);
              case "broadcast" -> new SetRules(record);
              case "add" ->
                  call.body().get("delta").isMissing()
                      ? new SetRules(record)
                      : new CounterRules(record);
              case "send" -> new LogRules(record);
              case "txn" -> new TransactionRules(record);
              case "write", "cas" -> new RegisterRules(record, new RequestRoutes(record));
              default -> null;
            };
        if (rules != null) {
          return rules;
        }
      }
    }
    return anomaly -> Optional.empty();
  }

  /** Explains wrong data by the absence of all messages between the servers. */
  static Optional<Finding> findIsolation(RunRecord record) {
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
