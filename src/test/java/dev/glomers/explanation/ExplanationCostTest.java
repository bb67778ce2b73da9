package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.simulation.Run;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** Counts work in allocated bytes, which do not depend on the speed or the load of the machine. */
class ExplanationCostTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  @Test
  void wrongSumWithTenTimesTheOperationsCostsAboutTenTimesAsMuch() {
    Bug bug = CounterBug.COUNTER_READS_ONLY_ITS_KEY;
    bytesToExplain(bug, 3); // The first explanation also loads classes.
    long ofShortRun = bytesToExplain(bug, 3);

    assertThat(bytesToExplain(bug, 30)).isLessThan(12 * ofShortRun);
  }

  private static long bytesToExplain(Bug bug, int seconds) {
    Transcript transcript = new Transcript();
    Run run =
        bug.simulation(bug.test().but().rate(30).timeLimit(seconds).build()).run(1, transcript);
    long before = THREADS.getCurrentThreadAllocatedBytes();
    assertThat(Explainer.explain(run, transcript, Figures.NONE)).isPresent();
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
