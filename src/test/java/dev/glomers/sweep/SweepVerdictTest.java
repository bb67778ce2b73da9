package dev.glomers.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestCases;
import java.util.List;
import org.junit.jupiter.api.Test;

class SweepVerdictTest {
  @Test
  void maelstromsVerdictIsNotPredictedFromAShrunkRun() {
    TestCase whole = TestCases.official("1-echo");
    OfficialTest fewOperations = new Plan(List.of(), List.of(0, 1)).applyTo(whole.test());
    TestCase shrunk = new TestCase(whole.spec(), whole.part(), whole.name(), fewOperations);
    Run valid = Simulation.of(fewOperations, collaborators -> new Echo()).run(1);
    String anomaly = "[{\"kind\":\"unanswered\",\"words\":\"an echo\",\"beyond_maelstrom\":true}]";
    String line =
        SweepLine.of(new Sweep(whole), valid)
            .toJson()
            .replace("\"anomalies\":[]", "\"anomalies\":" + anomaly);

    for (TestCase testCase : List.of(whole, shrunk)) {
      Sweep sweep = new Sweep(testCase);
      sweep.add(SweepLine.parse(line).toRun("echo"));
      assertThat(sweep.remarkOnMaelstrom().isPresent()).isEqualTo(testCase.equals(whole));
    }
  }

  @Test
  void inconclusiveSeedIsNotCountedAsValidEvenIfItComesFromASweepLine() {
    OfficialTest test = Tests.of("echo", 1, 5, 2, 0);
    Simulation simulation = Simulation.of(test, collaborators -> new Echo());
    TestCase testCase = TestCases.official("1-echo");
    Sweep sweep = new Sweep(testCase, /* official= */ false);

    String line = SweepLine.of(sweep, simulation.until(4_000_000_000L).run(1)).toJson();
    sweep.add(SweepLine.parse(line).toRun("echo"));
    assertThat(sweep.toRow().verdict()).isEqualTo("inconclusive");

    sweep.add(simulation.run(2));
    assertThat(sweep.toRow().verdict()).isEqualTo("1 valid, 1 inconclusive");
    assertThat(sweep.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void limitsNoLongerApplyOnceTheUserHasIntervenedInAnyRun() {
    Sweep sweep = new Sweep(TestCases.official("3d-broadcast"));

    sweep.setInterventions(List.of("2 kill n1"));
    assertThat(sweep.limits()).isEqualTo(Figures.NONE);
    assertThat(sweep.testCase().replayCommand(1)).contains("--do '2 kill n1'");

    sweep.setInterventions(List.of());
    assertThat(sweep.limits()).isEqualTo(Figures.NONE);
  }

  @Test
  void rowOfAnInvalidSweepHasNeitherFiguresNorFaults() {
    OfficialTest test = Tests.of("echo", 1, 5, 2, 0);
    TestCase testCase = TestCases.official("1-echo");
    Sweep sweep = new Sweep(testCase, /* official= */ false);

    Run run = Simulation.of(test, collaborators -> new Echo()).run(1);
    sweep.add(run.with(new Anomaly("wrong-echo", new Evidence.Text("planted"), false)));

    assertThat(sweep.toRow())
        .isEqualTo(new ResultRow(testCase, "invalid", false, Figures.NONE, ""));
  }
}
