package dev.glomers.session.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.corpus.BroadcastBug;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.TestRunner;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ShrinkableFailureTest {
  /** Stands for real processes, but runs on the virtual clock. */
  private static final class BuggyNodes implements NodesUnderTest.Real {
    @Override
    public TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter stderr) {
      return (test, seed, trace) ->
          adjustment.apply(BroadcastBug.NEVER_GOSSIPS.simulation(test)).run(seed, trace);
    }

    @Override
    public Optional<String> buildHash() {
      return Optional.empty();
    }
  }

  @Test
  void experimentOnInterferenceLeavesTheShrinkerItsWholeBudget() throws IOException {
    Part part = Parts.find().get("3b-broadcast");
    OfficialTest test = part.tests().get(0).but().nodeCount(2).timeLimit(1).build();
    TestCase testCase = new TestCase(TestSpec.of(part.name()).build(), part, part.name(), test);
    Simulation simulation = BroadcastBug.NEVER_GOSSIPS.simulation(test);
    Explanation explanation = Explainer.explain(simulation, 1, Figures.NONE).orElseThrow();
    List<Duration> budgets = new ArrayList<>();

    new ShrinkableFailure(testCase, new BuggyNodes(), simulation.run(1), explanation)
        .shrink(
            Duration.ofSeconds(2),
            (shrinker, seed, budget) -> {
              budgets.add(budget);
              return new ProcessShrinker.Confirmation(List.of(), 0);
            });

    assertThat(budgets).containsExactly(Duration.ofSeconds(2));
  }
}
