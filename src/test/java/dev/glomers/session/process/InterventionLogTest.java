package dev.glomers.session.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterventionLogTest {
  @Test
  void timesCountFromTheMainPhaseAndPlannedActionsAppearOnce() {
    List<List<String>> changes = new ArrayList<>();
    Trace log = new InterventionLog(List.of("2 start n1"), 3, changes::add);

    log.intervened(1_000_000_000L, "cut n0");
    log.phase(7_000_000_000L, Trace.MAIN_PHASE);
    log.intervened(8_500_000_000L, "kill n1");
    log.intervened(9_000_000_100L, "start n1");

    assertThat(changes)
        .containsExactly(
            List.of("0.000 cut n0", "2 start n1"),
            List.of("0.000 cut n0", "1.500 kill n1", "2 start n1"),
            List.of("0.000 cut n0", "1.500 kill n1", "2.000 start n1"));
  }

  @Test
  void lateClickGetsATimeThatTheCommandAccepts() {
    List<String> actions = new ArrayList<>();
    Trace log = new InterventionLog(List.of(), 3, actions::addAll);
    log.phase(0, Trace.MAIN_PHASE);
    log.intervened(4_000_000_000L, "kill n1");

    assertThat(actions).containsExactly("2.999 kill n1");
  }

  @Test
  void commandRefusesAnActionThatWouldComeAfterTheTimeLimit() {
    TestSpec spec =
        TestSpec.of("1")
            .runner(TestSpec.Runner.PROCESSES)
            .interventions(List.of("3 kill n0"))
            .build();
    Simulation simulation =
        Simulation.of(OfficialTest.of("echo").timeLimit(3).build(), node -> (cluster, on) -> {});

    assertThatIllegalArgumentException()
        .isThrownBy(() -> spec.addInterventionsTo(simulation))
        .withMessageContaining("time limit of 3 s");
  }
}
