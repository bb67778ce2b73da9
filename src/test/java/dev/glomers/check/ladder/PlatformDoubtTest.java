package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.UserProgram.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Java nodes stand in for the modules, so these tests need no toolchain. */
class PlatformDoubtTest {
  private static final NodeFactory NEVER_GOSSIPS =
      node -> new BatchesWithoutRetries(node, Duration.ofHours(1), 1);
  private static final NodeFactory GOSSIPS_ONCE =
      node -> new BatchesWithoutRetries(node, Duration.ofSeconds(2), 1);

  @Test
  void failureOfGoCountsAtOnce() throws IOException {
    assertThat(doubtAbout(Kind.GO, NEVER_GOSSIPS, test -> test)).isEqualTo(PlatformDoubt.NONE);
  }

  @Test
  void nativePassRefutesAFailureOfEveryCalmRun() throws IOException {
    assertThat(doubtAbout(Kind.CARGO, NEVER_GOSSIPS, test -> test))
        .isEqualTo(PlatformDoubt.REFUTABLE);
  }

  @Test
  void failureThatNeedsAFaultStaysInDoubt() throws IOException {
    assertThat(doubtAbout(Kind.CARGO, GOSSIPS_ONCE, test -> test.nemesis(List.of("partition"))))
        .isEqualTo(PlatformDoubt.LASTING);
  }

  @Test
  void failureThatNeedsOneOfOurOwnOptionsStaysInDoubt() throws IOException {
    assertThat(
            doubtAbout(
                Kind.CARGO, GOSSIPS_ONCE, test -> test.timeLimit(1).with(TestOption.RECOVERY, 0.1)))
        .isEqualTo(PlatformDoubt.LASTING);
  }

  /** Runs a variation of the official test of 3b, which the nodes must fail. */
  private static PlatformDoubt doubtAbout(
      Kind kind, NodeFactory nodes, UnaryOperator<OfficialTest.Builder> variation)
      throws IOException {
    TestSpec spec =
        TestSpec.of("3b").program(new UserProgram(Path.of("node"), kind, null, List.of())).build();
    Part part = PartSelector.select(spec).get(0);
    OfficialTest test = variation.apply(part.tests().get(0).but()).build();
    FactoryNodes ofGo = new FactoryNodes(nodes);
    try (TrialRunner runner = new TrialRunner(spec, part, kind == Kind.GO ? ofGo : ofGo.asRust())) {
      Outcome outcome = runner.run(Trial.small(test, 1), Trace.NONE);
      assertThat(outcome.hasFailed()).isTrue();
      return PlatformDoubt.about(outcome, runner);
    }
  }
}
