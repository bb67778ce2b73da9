package dev.glomers.session.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.part.Figures;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.workload.CitedNodes;
import org.junit.jupiter.api.Test;

class LargeRunTest {
  @Test
  void onlyTheShownMessagesGetStackTraces() {
    Simulation simulation = Simulation.of(Tests.of("echo", 1, 5, 1, 0), CitedNodes::askForever);

    LargeRun run = LargeRun.record(simulation, 1);
    assertThat(run.transcript().messages()).allMatch(message -> message.origin().stack().isEmpty());

    Explanation explanation = run.explain(Figures.NONE).orElseThrow();
    assertThat(explanation.rows()).anyMatch(row -> !row.stack().isEmpty());
    assertThat(Explainer.explain(simulation, 1, Figures.NONE)).contains(explanation);
  }
}
