package dev.glomers.check.ladder;

import dev.glomers.history.Operation;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Counts the clients' requests that ended with an error in the runs without faults. An error that
 * is a normal result does not count, and neither does a timeout, which is a weakness of its own.
 */
final class FailedRequests {
  private final Map<String, Integer> totalsByType = new HashMap<>();
  private final Map<String, List<Operation>> failuresByType = new TreeMap<>();

  void count(Trial.Outcome outcome) {
    if (!outcome.transcript().faultEvents().isEmpty() || outcome.trial().kind().isHarder()) {
      return;
    }
    OfficialTest test = outcome.trial().test();
    Workload workload =
        Workloads.of(test)
            .factory()
            .apply(new WorkloadContext(test.nodeIds(), test, new Random(0)));
    for (Operation operation : outcome.run().history().orElseThrow().operations()) {
      totalsByType.merge(operation.name(), 1, Integer::sum);
      if (operation.failure() instanceof RpcException
          && !operation.isCrash()
          && !operation.timedOut()
          && !workload.isRegularFailure(operation)) {
        failuresByType.computeIfAbsent(operation.name(), type -> new ArrayList<>()).add(operation);
      }
    }
  }

  /** Returns a sentence for each type of request that has failed. */
  List<String> describe() {
    List<String> sentences = new ArrayList<>();
    failuresByType.forEach(
        (type, failures) -> {
          double percent = 100.0 * failures.size() / totalsByType.getOrDefault(type, 1);
          sentences.add(
              "without any fault, %s%% of the %s requests failed; for example, %s"
                  .formatted(Figures.format(percent), type, failures.get(0)));
        });
    return sentences;
  }
}
