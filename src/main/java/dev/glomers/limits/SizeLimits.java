package dev.glomers.limits;

import dev.glomers.gossip.GossipConfig;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the size of a test before it runs. There are two kinds of limits. Above a warning limit a
 * run takes more than seconds, but a large machine may finish it. Above a hard limit a run would
 * need more than 10 GB of memory or many hours, so the commands and the visualizer refuse it.
 *
 * <p>{@code .github/docs/sweeps.md} has the measurements from which the limits are extrapolated.
 */
public final class SizeLimits {
  /** Each node of a mesh tracks every peer, which costs about 5 KB for each pair of nodes. */
  private static final long MAX_MESH_NODES = 1_500;

  /** Each node holds the list of all nodes, which costs about 25 bytes for each pair of nodes. */
  private static final long MAX_NODES = 50_000;

  private static final long MAX_SET_OPERATIONS = 10_000_000;
  private static final long MAX_OPERATIONS = 200_000_000;
  private static final long MAX_MICRO_OPERATIONS = 1_000_000_000;
  private static final long MAX_NODE_SECONDS = 10_000_000_000L;
  private static final long MAX_CLIENTS = 10_000_000;

  private SizeLimits() {}

  /** One dimension of a test, with the options that determine it. */
  private record Size(String options, String unit, double value) {
    Optional<String> warningAbove(long limit, Part part) {
      String warning =
          "%,.0f %s (%s) are too many for %s: above %,d a run may take hours, or all memory. Ctrl-C"
              + " ends it";
      return value > limit
          ? Optional.of(warning.formatted(value, unit, options, part, limit))
          : Optional.empty();
    }

    void requireAtMost(long limit, String scope) {
      if (value > limit) {
        throw new IllegalArgumentException(
            "%s: a run of %s %s would not finish; the limit%s is %s"
                .formatted(options, (long) Math.ceil(value), unit, scope, limit));
      }
    }
  }

  /**
   * Checks a test of a part's own nodes against the hard limits.
   *
   * @throws IllegalArgumentException naming the options and the limit
   */
  public static void requireFeasible(Part part, OfficialTest test) {
    // The size is compared first because reading the configuration is slow.
    if (test.nodeCount() > MAX_MESH_NODES && !isStar(part)) {
      nodes(test).requireAtMost(MAX_MESH_NODES, " for a mesh such as " + part.name());
    }
    requireFeasible(test);
  }

  /**
   * Checks a test against the hard limits that hold for any nodes.
   *
   * @throws IllegalArgumentException naming the options and the limit
   */
  public static void requireFeasible(OfficialTest test) {
    nodes(test).requireAtMost(MAX_NODES, "");
    clients(test).requireAtMost(MAX_CLIENTS, "");
    nodeSeconds(test).requireAtMost(MAX_NODE_SECONDS, "");
    operations(test)
        .requireAtMost(
            isSet(test) ? MAX_SET_OPERATIONS : MAX_OPERATIONS, " for " + test.workload());
    if (test.workload().startsWith("txn-")) {
      new Size(
              "--rate times --time-limit times --max-txn-length",
              "micro-operations",
              operations(test).value * test.maxTxnLength())
          .requireAtMost(MAX_MICRO_OPERATIONS, "");
    }
  }

  /** A sentence about the first warning limit that a test exceeds; empty if it exceeds none. */
  public static Optional<String> warning(Part part, OfficialTest test) {
    return Stream.of(
            nodes(test).warningAbove(isSet(test) && isStar(part) ? 2_000 : 200, part),
            operations(test).warningAbove(isSet(test) ? 200_000 : 2_000_000, part),
            nodeSeconds(test).warningAbove(500_000, part),
            clients(test).warningAbove(2_500, part),
            new Size("--max-txn-length", "operations in a transaction", test.maxTxnLength())
                .warningAbove(400, part),
            new Size("--max-writes-per-key", "writes of a key", test.maxWritesPerKey())
                .warningAbove(1_600, part))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Size nodes(OfficialTest test) {
    return new Size("--node-count", "nodes", test.nodeCount());
  }

  private static Size clients(OfficialTest test) {
    return new Size("--concurrency", "clients", test.clients());
  }

  private static Size operations(OfficialTest test) {
    return new Size("--rate times --time-limit", "operations", test.rate() * test.timeLimit());
  }

  private static Size nodeSeconds(OfficialTest test) {
    double seconds = test.timeLimit() + test.get(TestOption.RECOVERY);
    return new Size(
        "--node-count times --time-limit and --recovery",
        "node-seconds",
        test.nodeCount() * seconds);
  }

  /** Each read of a set returns all values, so the cost grows with the square of the operations. */
  private static boolean isSet(OfficialTest test) {
    return List.of("broadcast", "g-set").contains(test.workload());
  }

  /** A part that does not use gossip has the default topology, which is the star. */
  private static boolean isStar(Part part) {
    return part.config(GossipConfig.class).topology() == GossipConfig.Topology.STAR;
  }
}
