package dev.glomers.challenge.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptShrinkerTest {
  @Test
  void keepsOnlyTheStepsAndNodesThatTheFailureNeeds() {
    List<Step> steps =
        List.of(
            new Step(Action.ISOLATE, 1, Duration.ZERO),
            new Step(Action.RESTART_WITHOUT_JOURNAL, 2, Duration.ofSeconds(6)),
            new Step(Action.HEAL, 0, Duration.ZERO));
    Script script = ScriptGenerator.draw(1).with(3, steps);

    Script shrunk = ScriptShrinker.shrink(script, ScriptShrinkerTest::restartsANode);

    assertThat(shrunk)
        .isEqualTo(script.with(1, List.of(new Step(Action.RESTART, 0, Step.MIN_SETTLING_PAUSE))));
  }

  private static boolean restartsANode(Script script) {
    return script.steps().stream().anyMatch(step -> step.action().name().startsWith("RESTART"));
  }
}
