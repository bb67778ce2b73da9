package dev.glomers.simulation.check;

import dev.glomers.part.OfficialTest;
import dev.glomers.workload.Workload;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;

/**
 * Recognizes a test whose latency alone can make the clients of a correct node time out.
 *
 * <p>Such a latency counts as a fault, and it ends together with the other faults. The final
 * operations and the probes then run on a fast network, so none of their failures has to be
 * excused.
 */
public final class SlowNetwork {
  /**
   * Five exponentially distributed delays in a row exceed this multiple of their mean less than
   * once in a million times.
   */
  private static final int EXPONENTIAL_TAIL_FACTOR = 25;

  private SlowNetwork() {}

  public static boolean canCauseTimeouts(OfficialTest test, Workload workload) {
    boolean tailReachesTimeout =
        test.latencyDist().endsWith("exponential")
            && (long) EXPONENTIAL_TAIL_FACTOR * test.latency() >= workload.timeout().toMillis();
    return test.isSlow() || (tailReachesTimeout && Workloads.of(test).has(Trait.NEEDS_ROUND_TRIP));
  }
}
