package dev.glomers.challenge.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Inspectable.Version;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random write transactions while the network loses, duplicates, delays and reorders messages,
 * partitions come and go, and nodes are paused and restarted. After every step, the transactions
 * that are visible at each node must be complete (atomic visibility) and must include all of their
 * causal predecessors.
 */
class CausalConsistencyTest {
  private static final int KEYS = 6;
  private static final int STEPS = 150;

  /** The maximum number of steps for which a node stays paused before the test resumes it. */
  private static final int MAX_PAUSE_STEPS = 20;

  /**
   * Enough time for the nodes to converge, even if the faults have lengthened their adaptive
   * timeouts.
   */
  private static final Duration CONVERGENCE_TIME = Duration.ofSeconds(30);

  static IntStream seeds() {
    int count = Integer.getInteger("glomers.txn.seeds", Suite.choose(5, 20, 100));
    int first = Integer.getInteger("glomers.txn.first-seed", 1);
    return IntStream.range(first, first + count);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void visibleTransactionsAreAtomicAndCausallyClosedUnderRandomFaults(int seed) {
    new Scenario(seed, /* restartsNodes= */ true).runSteps();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allNodesConvergeToTheNewestVersionsOnceTheNetworkHeals(int seed) {
    Scenario scenario = new Scenario(seed, /* restartsNodes= */ false);
    scenario.runSteps();
    scenario.healAndAssertConvergence();
  }

  /** One random sequence of transactions and faults, which a seed determines. */
  private static final class Scenario {
    private final SplittableRandom random;
    private final boolean restartsNodes;
    private final int nodes;
    private final TxnCluster cluster;

    /**
     * For each transaction, identified by its timestamp, the versions that were visible at its node
     * when it committed. They include the transaction's own writes.
     */
    private final Map<List<Long>, Map<Json, Version>> causalPasts = new HashMap<>();

    /**
     * For each node, the versions that were visible at the previous check. A restart clears them.
     */
    private final Map<Integer, Map<Json, Version>> previouslyVisible = new HashMap<>();

    /** For each key, the version with the greatest timestamp that any node has committed. */
    private final Map<Json, Version> newestVersions = new HashMap<>();

    private int lastWrittenValue;

    Scenario(int seed, boolean restartsNodes) {
      random = new SplittableRandom(seed);
      this.restartsNodes = restartsNodes;
      nodes = 2 + random.nextInt(3);
      cluster = new TxnCluster(nodes, seed);
      cluster.disturb(
          Duration.ofMillis(random.nextInt(1000)),
          random.nextDouble() / 2,
          random.nextDouble() / 2);
    }

    void runSteps() {
      for (int step = 0; step < STEPS; step++) {
        if (step % MAX_PAUSE_STEPS == 0) {
          IntStream.range(0, nodes).forEach(index -> cluster.node(index).resume());
        }
        int node = random.nextInt(nodes);
        switch (random.nextInt(restartsNodes ? 13 : 12)) {
          case 0 -> cluster.cut(node, random.nextInt(nodes));
          case 1 -> cluster.heal();
          case 2 -> cluster.node(node).pause();
          case 3 -> cluster.node(random.nextInt(nodes)).resume();
          case 12 -> restart(node);
          default -> submitRandomWrites(node);
        }
        assertCausalConsistency();
        cluster.run(Duration.ofMillis(random.nextInt(120)));
        assertCausalConsistency();
      }
    }

    private void restart(int node) {
      cluster.node(node).restart();
      previouslyVisible.remove(node);
    }

    private void submitRandomWrites(int node) {
      Map<Json, Json> writes = new HashMap<>();
      StringBuilder txn = new StringBuilder();
      for (int i = 1 + random.nextInt(4); i > 0; i--) {
        int key = random.nextInt(KEYS);
        writes.put(Json.of(key), Json.of(++lastWrittenValue));
        txn.append(txn.isEmpty() ? "" : ",").append("['w',%d,%d]".formatted(key, lastWrittenValue));
      }
      cluster.submit(node, "[" + txn + "]").then(() -> recordCommit(node, writes));
    }

    private void recordCommit(int node, Map<Json, Json> writes) {
      Map<Json, Version> visible = visibleVersions(node);
      writes.forEach(
          (key, written) -> {
            Version version = Objects.requireNonNull(visible.get(key));
            assertThat(version.value()).isEqualTo(written);
            causalPasts.putIfAbsent(version.timestamp(), visible);
            assertThat(causalPasts.get(version.timestamp()))
                .as("causal past of a timestamp, which only one transaction may use")
                .isSameAs(visible);
            newestVersions.merge(key, version, BinaryOperator.maxBy(Version::compareTo));
          });
    }

    private void assertCausalConsistency() {
      for (int node = 0; node < nodes; node++) {
        Map<Json, Version> visible = visibleVersions(node);
        previouslyVisible
            .getOrDefault(node, Map.of())
            .forEach((key, old) -> assertNotOlder(old, visible.get(key)));
        previouslyVisible.put(node, visible);
        for (Version version : visible.values()) {
          Objects.requireNonNull(causalPasts.get(version.timestamp()))
              .forEach((key, cause) -> assertNotOlder(cause, visible.get(key)));
        }
      }
    }

    void healAndAssertConvergence() {
      cluster.calm();
      cluster.run(CONVERGENCE_TIME);
      for (int node = 0; node < nodes; node++) {
        assertThat(visibleVersions(node)).isEqualTo(newestVersions);
      }
    }

    private static void assertNotOlder(Version expected, @Nullable Version actual) {
      assertThat(actual).isNotNull().isGreaterThanOrEqualTo(expected);
    }

    private Map<Json, Version> visibleVersions(int node) {
      Txn txn = cluster.node(node).challenge();
      Map<Json, Version> visible = new HashMap<>();
      txn.keys().forEach(key -> visible.put(key, Objects.requireNonNull(txn.version(key))));
      return visible;
    }
  }
}
