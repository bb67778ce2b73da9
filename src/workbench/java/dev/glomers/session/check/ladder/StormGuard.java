package dev.glomers.session.check.ladder;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.world.Violation;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Ends a simulated run whose nodes flood each other, with the anomaly {@code storm}. Simulating
 * such a run would take minutes, or never end. The {@link StormProbe} then finds out what it means.
 */
final class StormGuard implements Trace {
  /** Flooding 25 nodes in part 3d needs a third of this. Real processes can take over. */
  static final int LIMIT_FOR_SMALL_TESTS = 15_000;

  /** This is just below the simulator's own limit for a module, which names no line. */
  static final int LIMIT_FOR_MODULES = 90_000;

  /** Sending each value over all links between 25 nodes needs a third of this. */
  static final int LIMIT_FOR_BEANS = 200_000;

  private final int maxPerSecond;
  private long second;
  private int messagesInSecond;
  private int eventsInSecond;

  /** Creates a guard that limits the messages between servers, and the events in Java nodes. */
  StormGuard(int maxPerSecond) {
    this.maxPerSecond = maxPerSecond;
  }

  /** Returns whether a guard has ended a run. */
  static boolean hasEnded(Run run) {
    return run.anomalies().stream().anyMatch(CommonAnomalies.STORM::matches);
  }

  /** This event only counts, because the sender's code is running and could catch an exception. */
  @Override
  public void sent(long timeNanos, Packet packet) {
    advanceTo(timeNanos);
    messagesInSecond += packet.involvesClient() ? 0 : 1;
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    endRunIfOverLimit();
  }

  @Override
  public void handled(long timeNanos, String node, Supplier<Map<String, Object>> state) {
    advanceTo(timeNanos);
    eventsInSecond++;
    endRunIfOverLimit();
  }

  private void advanceTo(long timeNanos) {
    if (TimeUnit.NANOSECONDS.toSeconds(timeNanos) != second) {
      second = TimeUnit.NANOSECONDS.toSeconds(timeNanos);
      messagesInSecond = 0;
      eventsInSecond = 0;
    }
  }

  private void endRunIfOverLimit() {
    if (Math.max(messagesInSecond, eventsInSecond) > maxPerSecond) {
      throw new Violation(CommonAnomalies.STORM.toAnomaly(new Evidence.Text("a message storm")));
    }
  }
}
