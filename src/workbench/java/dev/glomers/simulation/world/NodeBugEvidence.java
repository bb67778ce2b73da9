package dev.glomers.simulation.world;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.List;

/**
 * The evidence that a simulated node could not start, blocked its event loop, exited, or returned
 * no reply.
 *
 * @param timeNanos the time of the event in which the bug showed, since the start of the run
 */
public record NodeBugEvidence(String node, long timeNanos, NodeBug bug) implements Evidence {
  Anomaly toAnomaly() {
    return switch (bug.kind()) {
      case BLOCKED -> CommonAnomalies.BLOCKED.toAnomaly(this);
      case EXITED -> CommonAnomalies.ENDED.toAnomaly(this);
      case START_FAILED -> CommonAnomalies.NO_INIT.toAnomaly(this);
      case NOT_A_REPLY -> CommonAnomalies.NOT_A_REPLY.toAnomaly(this);
    };
  }

  @Override
  public String summary() {
    return "In %s at %.3f s, %s.".formatted(node, timeNanos / 1e9, bug.observation());
  }

  @Override
  public List<String> details() {
    return List.of(bug.remedy());
  }

  @Override
  public List<Operation> operations() {
    return List.of();
  }
}
