package dev.glomers.session.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.corpus.BroadcastBug;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.session.TestPool;
import dev.glomers.session.TestRunner;
import dev.glomers.support.concurrent.Tasks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the shrinker with buggy broadcast nodes on the virtual clock instead of real processes. */
class ProcessShrinkerTest {
  private static final OfficialTest TEST =
      OfficialTest.of("broadcast")
          .read(TestOption.NODES, "n0,n1,n2,n3,last")
          .timeLimit(20)
          .rate(10)
          .nemesis(List.of("partition", "duplication"))
          .build();

  /**
   * Explains the failure of nodes with one bug, and then tries to shrink it.
   *
   * @param originalBug the bug of the nodes in the original failed run
   * @param bugWhileShrinking the bug of the nodes in all runs of the shrinker
   */
  private static List<ProcessShrinker.Reproduction> shrink(Bug originalBug, Bug bugWhileShrinking)
      throws Exception {
    Explanation explanation =
        Explainer.explain(originalBug.simulation(TEST), 1, Figures.NONE).orElseThrow();
    TestRunner nodes = (test, seed, trace) -> bugWhileShrinking.simulation(test).run(seed, trace);
    try (TestPool pool = new TestPool()) {
      ProcessShrinker shrinker = new ProcessShrinker(nodes, TEST, explanation, pool);
      return shrinker.search(1, Duration.ofHours(1)).failures();
    }
  }

  @Test
  void missingRetriesShrinkToTwoNodesOnePartitionAndOneBroadcast() throws Exception {
    List<ProcessShrinker.Reproduction> runs =
        shrink(BroadcastBug.GOSSIPS_ONCE, BroadcastBug.GOSSIPS_ONCE);
    assertThat(runs).hasSize(ProcessShrinker.CONFIRMATION_RUNS);
    OfficialTest shrunk = runs.get(0).test();
    assertThat(shrunk.get(TestOption.NODES)).containsExactly("n0", "n1");
    assertThat(shrunk.get(TestOption.FAULTS)).containsExactly("partition 0");
    assertThat(shrunk.get(TestOption.OPERATIONS)).hasSize(1);
  }

  @Test
  @Timeout(60)
  void confirmationRunsThatOutlastTheDeadlineDoNotCount() throws Exception {
    Explanation explanation =
        Explainer.explain(BroadcastBug.NEVER_GOSSIPS.simulation(TEST), 1, Figures.NONE)
            .orElseThrow();
    TestRunner endless = (test, seed, trace) -> Tasks.await(new CompletableFuture<>());

    try (TestPool pool = new TestPool()) {
      ProcessShrinker shrinker = new ProcessShrinker(endless, TEST, explanation, pool);
      assertThat(shrinker.confirm(TEST, 1, Duration.ZERO).runCount()).isZero();
    }
  }

  @Test
  void valueLostThroughADifferentBugDoesNotCountAsAReproduction() throws Exception {
    assertThat(shrink(BroadcastBug.GOSSIPS_ONCE, BroadcastBug.NEVER_GOSSIPS)).isEmpty();
  }

  @Test
  void slowNodeThatFailsOnlyWithShortenedRecoveryIsNotReported() throws Exception {
    assertThat(shrink(BroadcastBug.NEVER_GOSSIPS, BroadcastBug.GOSSIPS_LATE)).isEmpty();
  }
}
