package dev.glomers.cli.sweep;

import dev.glomers.gossip.GossipConfig;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sizes up to which a simulated run takes seconds. A larger one is announced, not refused: a
 * machine may be large enough, and its user patient.
 */
public final class SizeLimits {
  private SizeLimits() {}

  private record Size(String what, double value, int limit) {}

  /** A sentence about what is too large; empty if nothing is. */
  public static Optional<String> excess(TestCase testCase) {
    OfficialTest test = testCase.test();
    // Each read of a set has all values, so ten times the operations are 100 times the text.
    boolean set = List.of("broadcast", "g-set").contains(test.workload());
    double seconds = test.timeLimit() + test.get(TestOption.RECOVERY);
    return Stream.of(
            new Size(
                "nodes (--node-count)", test.nodeCount(), set && isStar(testCase) ? 2_000 : 200),
            new Size(
                "operations (--rate times --time-limit)",
                test.rate() * test.timeLimit(),
                set ? 200_000 : 2_000_000),
            new Size(
                "seconds of nodes (--node-count times --time-limit and --recovery)",
                test.nodeCount() * seconds,
                500_000),
            new Size("clients (--concurrency)", test.clients(), 2_500),
            new Size("operations in a transaction (--max-txn-length)", test.maxTxnLength(), 400),
            new Size("writes of a key (--max-writes-per-key)", test.maxWritesPerKey(), 1_600))
        .filter(size -> size.value > size.limit)
        .findFirst()
        .map(
            size ->
                "%,.0f %s are too many for %s: above %,d a run may take hours, or all memory. Ctrl-C ends it"
                    .formatted(size.value, size.what, testCase.part(), size.limit));
  }

  private static boolean isStar(TestCase testCase) {
    return testCase.part().config(GossipConfig.class).topology() == GossipConfig.Topology.STAR;
  }
}
