package dev.glomers.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Shrinker;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.TransactionBug;
import dev.glomers.workload.Runs;
import org.junit.jupiter.api.Test;

class TestTextTest {
  @Test
  void finalOperationThatFailsIsCounted() {
    Bug bug = TransactionBug.TXN_READS_MISS_OWN_WRITES;

    Shrinker.Failure shrunk = Runs.shrink(bug.simulation(bug.test()), 1);

    assertThat(shrunk.run().plan().orElseThrow().operations()).isEmpty();
    assertThat(TestText.describeShrunk(shrunk.test(), shrunk.run(), Integer.MAX_VALUE))
        .isEqualTo("shrunk to 1 node, 1 operation and 0 faults");
  }
}
