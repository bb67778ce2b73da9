package dev.glomers.simulation.search;

import static dev.glomers.simulation.network.RandomDraws.pick;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Victims;
import dev.glomers.simulation.network.RandomDraws;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Swarm testing: derives the settings of each run from its seed, including the cluster size, the
 * load, the latency and a subset of the faults.
 *
 * <p>A test that enables all faults at once rarely repeats one of them often enough to reach a deep
 * bug. Among many tests that each omit most faults, some do.
 *
 * @param simulation supplies the nodes, the workload and the settings that are not varied
 * @param faults the names of the faults from which each run draws its subset
 * @param drawsHeavyLoad whether some runs have bursts and large values, which Maelstrom never sends
 * @see <a href="https://doi.org/10.1145/2338965.2336763">Groce et al., Swarm Testing (2012)</a>
 */
public record Swarm(Simulation simulation, List<String> faults, boolean drawsHeavyLoad) {
  private static final List<String> LATENCY_DISTRIBUTIONS =
      List.of("constant", "uniform", "exponential");

  /** Two or four clients per node. The lin-kv workload requires an even number per node. */
  private static final List<String> CONCURRENCIES = List.of("2n", "4n");

  private static final List<String> TOPOLOGIES = List.of("grid", "line", "total", "tree4");
  private static final int MAX_FAULTS = 4;
  private static final int MAX_NODES = 9;

  /** The time that Maelstrom gives the nodes to converge after the faults have ended. */
  private static final Duration BASE_RECOVERY_TIME = Duration.ofSeconds(10);

  /** The time to converge is extended by this multiple of the run's mean message latency. */
  private static final int EXTRA_RECOVERY_HOPS = 40;

  /** One run in this many has bursts, and independently one in this many has large values. */
  private static final int HEAVY_LOAD_ODDS = 4;

  private static final int CLIENTS_PER_NODE_IN_BURSTS = 16;

  /** The most padding of a run, summed over its nodes and the reads and writes of its clients. */
  private static final double MAX_TOTAL_PADDING_BYTES = 8e6;

  /** The options that {@link #of} replaces in every test. */
  private static final List<TestOption<?>> DRAWN_OPTIONS =
      List.of(
          TestOption.CONCURRENCY,
          TestOption.RATE,
          TestOption.TIME_LIMIT,
          TestOption.LATENCY,
          TestOption.LATENCY_DIST,
          TestOption.TOPOLOGY,
          TestOption.NEMESIS_INTERVAL,
          TestOption.VICTIMS,
          TestOption.RECOVERY);

  /** Returns whether the seeds replace the value that a test has for an option. */
  public static boolean overrides(TestOption<?> option, OfficialTest test) {
    boolean setsClusterSize =
        option.equals(TestOption.NODE_COUNT) || option.equals(TestOption.NODES);
    return setsClusterSize ? test.nodeCount() > 1 : DRAWN_OPTIONS.contains(option);
  }

  /** Returns the simulation with the settings that a seed selects. Run it with the same seed. */
  public Simulation of(long seed) {
    RandomGenerator random = new RandomStreams(seed).of("swarm");
    OfficialTest base = simulation.test();
    // A solution for a single node does not replicate, so it would fail in a larger cluster.
    int nodeCount = base.nodeCount() == 1 ? 1 : (int) Math.round(draw(2, MAX_NODES, random));
    int latencyMillis = random.nextBoolean() ? 0 : (int) draw(1, 300, random);
    OfficialTest varied =
        base.but()
            .nodeCount(nodeCount)
            .concurrency(pick(CONCURRENCIES, random))
            .rate(draw(5, 200, random))
            .timeLimit(random.nextInt(2, 12))
            .latency(latencyMillis)
            .latencyDist(pick(LATENCY_DISTRIBUTIONS, random))
            .topology(pick(TOPOLOGIES, random))
            .nemesis(drawFaults(random))
            .nemesisInterval(draw(0.2, 5, random))
            .build();
    Victims victims = pick(List.of(Victims.values()), random);
    return simulation
        .testing(drawsHeavyLoad ? withHeavyLoad(varied, random) : varied)
        .killing(victims)
        .recovering(BASE_RECOVERY_TIME.plusMillis((long) EXTRA_RECOVERY_HOPS * latencyMillis));
  }

  /**
   * Adds bursts or large values to some tests, unless the user has set these options. Large values
   * make a log grow so fast that a follower needs a snapshot after a short fault.
   */
  private static OfficialTest withHeavyLoad(OfficialTest test, RandomGenerator random) {
    OfficialTest.Builder heavy = test.but();
    if (random.nextInt(HEAVY_LOAD_ODDS) == 0 && test.find(TestOption.BURST).isEmpty()) {
      int clients = CLIENTS_PER_NODE_IN_BURSTS * test.nodeCount();
      heavy.concurrency(CLIENTS_PER_NODE_IN_BURSTS + "n");
      heavy.with(TestOption.BURST, random.nextInt(clients / 4, clients + 1));
    }
    if (random.nextInt(HEAVY_LOAD_ODDS) == 0 && test.find(TestOption.PADDING).isEmpty()) {
      double operations = test.rate() * test.timeLimit();
      int length = Workloads.of(test).has(Trait.TRANSACTIONS) ? test.maxTxnLength() : 1;
      double maxBytes = MAX_TOTAL_PADDING_BYTES / (test.nodeCount() * operations * length);
      heavy.with(TestOption.PADDING, (int) draw(maxBytes / 8, maxBytes, random));
    }
    return heavy.build();
  }

  private List<String> drawFaults(RandomGenerator random) {
    List<String> shuffled = RandomDraws.shuffled(faults, random);
    int count = random.nextInt(Math.min(MAX_FAULTS, faults.size()) + 1);
    return shuffled.subList(0, count);
  }

  /** Draws a number from a log-uniform distribution, rounded to one decimal place. */
  private static double draw(double min, double max, RandomGenerator random) {
    return Math.round(10 * RandomDraws.logUniform(min, max, random)) / 10.0;
  }
}
