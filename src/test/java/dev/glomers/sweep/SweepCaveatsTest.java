package dev.glomers.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.SkippedCheck;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestCases;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests that an inconclusive sweep names its cause once, with a remedy that works. */
class SweepCaveatsTest {
  private static final int SEEDS = 8;

  @Test
  void nodesThatWereAlwaysDownNeedALongerTest() {
    UnaryOperator<OfficialTest.Builder> outages = test -> test.nemesis(List.of("kill", "pause"));

    assertThat(remedies(sweep("3a-broadcast", test -> outages.apply(test).timeLimit(2))))
        .singleElement()
        .asString()
        .endsWith("because each went to a killed or paused node; raise --time-limit");
    assertThat(sweep("3a-broadcast", test -> outages.apply(test).timeLimit(200)).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void tooFewOperationsNeedALongerTest() {
    UnaryOperator<OfficialTest.Builder> rare = test -> test.nemesis(List.of()).rate(1);

    assertThat(sweep("lin-kv", test -> rare.apply(test).timeLimit(2)).caveats())
        .singleElement()
        .asString()
        .endsWith("too few operations; raise --time-limit or --rate");
    assertThat(sweep("lin-kv", test -> rare.apply(test).timeLimit(200)).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void slowNetworkIsBlamedAlthoughThereAreFaults() {
    assertThat(remedies(sweep("lin-kv", test -> test.timeLimit(5).latency(3000))))
        .singleElement()
        .asString()
        .endsWith("lower --latency");
  }

  @Test
  void searchesThatGaveUpShareOneRemedy() {
    assertThat(new SkippedCheck.SearchTooLarge(1, 64, "operations at once").remedyKey())
        .isEqualTo(new SkippedCheck.SearchTooLarge(2, 9, "possible states").remedyKey());
  }

  @Test
  void shortTestAndFaultsShareOneRemedy() {
    assertThat(new SkippedCheck.NoSuccess("cas", SkippedCheck.Excuse.SHORT_TEST).remedyKey())
        .isEqualTo(new SkippedCheck.NoSuccess("read", SkippedCheck.Excuse.FAULTS).remedyKey());
  }

  private static List<String> remedies(Sweep sweep) {
    return sweep.caveats().stream().filter(caveat -> caveat.contains("succeed")).toList();
  }

  /** Passes each run through a sweep line, because {@code merge} must give the same advice. */
  private static Sweep sweep(String part, UnaryOperator<OfficialTest.Builder> change) {
    TestCase testCase = TestCases.official(part);
    OfficialTest test = change.apply(testCase.test().but()).build();
    Sweep sweep = new Sweep(testCase, /* official= */ false);
    for (long seed = 1; seed <= SEEDS; seed++) {
      Run run = Simulation.of(testCase.part(), test).run(seed);
      sweep.add(SweepLine.parse(SweepLine.of(sweep, run).toJson()).toRun(test.workload()));
    }
    return sweep;
  }
}
