package dev.glomers.check.ladder;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.FirstPartition;
import java.util.Comparator;
import java.util.stream.LongStream;

/** Chooses how a check runs an official test, so that the run resembles one of Maelstrom. */
public final class OfficialRun {
  /**
   * Maelstrom's logs show up to 790 ms from the launch of 25 nodes to the first operation, and less
   * for fewer nodes.
   */
  private static final int STARTUP_MILLIS_PER_NODE = 30;

  /** On a busy machine, Maelstrom needs this long to start even five nodes. */
  static final int SLOW_STARTUP_MILLIS = 1000;

  /** With this jitter, a round trip takes 0.9 ms on average, as it does on Maelstrom. */
  static final int PIPE_JITTER_MILLIS = 2;

  private static final int CANDIDATE_SEEDS = 200;

  /** The partition heals within this share of the time limit, so that clients see the recovery. */
  private static final double LATEST_HEALING = 0.95;

  private OfficialRun() {}

  /** Returns the test with the start that Maelstrom has on a quiet machine. */
  public static OfficialTest withUsualStartup(OfficialTest test) {
    int usual = Math.min(SLOW_STARTUP_MILLIS, STARTUP_MILLIS_PER_NODE * test.nodeCount());
    return test.but().with(TestOption.STARTUP, test.find(TestOption.STARTUP).orElse(usual)).build();
  }

  /**
   * Returns the test with the delays of real pipes. Without them, a simulated store answers in no
   * time, so no request ever reaches a node during a call.
   */
  static OfficialTest withPipeDelays(OfficialTest test) {
    int jitter = test.find(TestOption.JITTER).orElse(PIPE_JITTER_MILLIS);
    return test.but().with(TestOption.JITTER, jitter).build();
  }

  /**
   * Returns the seed that fills the nodes' queues most: it isolates a node for nearly the whole
   * test. A test without partitions gets seed 1.
   */
  public static long worstSeedOf(OfficialTest test) {
    if (!test.nemesis().contains(Fault.PARTITION.id())) {
      return 1;
    }
    // The first node is often a hub, whose queue for a leaf is longer than any leaf's queue.
    String hub = test.nodeIds().get(0);
    return LongStream.rangeClosed(1, CANDIDATE_SEEDS)
        .mapToObj(seed -> new FirstPartition(test, seed))
        .filter(partition -> partition.seconds() <= LATEST_HEALING * test.timeLimit())
        .sorted(Comparator.comparingDouble(FirstPartition::seconds).reversed())
        .filter(partition -> partition.isolatedNodes().stream().anyMatch(id -> !id.equals(hub)))
        .mapToLong(FirstPartition::seed)
        .findFirst()
        .orElse(1);
  }
}
