package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.spec.UserProgram.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Java nodes stand in for most modules, so that few of these tests need a toolchain. */
class PlatformDoubtTest {
  /** The seeds that expose a race differ between versions of Go, so a test tries this many. */
  private static final int SEEDS_FOR_RACES = 40;

  private static final NodeFactory NEVER_GOSSIPS =
      node -> new BatchesWithoutRetries(node, Duration.ofHours(1), 1);
  private static final NodeFactory GOSSIPS_ONCE =
      node -> new BatchesWithoutRetries(node, Duration.ofSeconds(2), 1);

  @Test
  void failureOfGoWithoutADoubtCountsAtOnce() throws IOException {
    assertThat(doubtAbout(Kind.GO, NEVER_GOSSIPS, test -> test)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"proc-ids, 2, none, true", "proc-race, 1, interleaving, false"})
  @Requires({Tool.GO, Tool.NODE})
  @Tag("long")
  void nativePassRefutesWrongDataOfGoThatMissedAFileUnlessItIsARace(
      String behavior, int nodeCount, String fault, boolean isRefutable) throws IOException {
    UserProgram program = new UserProgram(GoNodes.moduleFile(), Kind.FILE, null, List.of(behavior));
    TestSpec spec = TestSpec.of("2").program(program).build();
    OfficialTest test =
        Tests.of("unique-ids", nodeCount, 1000, 1, 0, fault)
            .but()
            .concurrency("8")
            .nemesisInterval(86_400)
            .build();
    try (SimulatedModule nodes = SimulatedModule.build(program);
        TrialRunner runner = new TrialRunner(spec, PartSelector.select(spec).get(0), nodes)) {
      Outcome outcome = runner.run(Trial.small(test, 1), Trace.NONE);
      for (int seed = 2; seed <= SEEDS_FOR_RACES && !outcome.hasFailed(); seed++) {
        outcome = runner.run(Trial.small(test, seed), Trace.NONE);
      }

      assertThat(PlatformDoubt.about(outcome, runner))
          .contains(new PlatformDoubt("n0 could not read /proc/self/stat", isRefutable));
    }
  }

  @Test
  void nativePassRefutesAFailureOfEveryCalmRun() throws IOException {
    assertThat(doubtAbout(Kind.CARGO, NEVER_GOSSIPS, test -> test))
        .contains(new PlatformDoubt(RustModule.DIFFERENCES, /* isRefutable= */ true));
  }

  @Test
  void failureThatNeedsAFaultStaysInDoubt() throws IOException {
    assertThat(doubtAbout(Kind.CARGO, GOSSIPS_ONCE, test -> test.nemesis(List.of("partition"))))
        .contains(new PlatformDoubt(RustModule.DIFFERENCES, /* isRefutable= */ false));
  }

  @Test
  void failureThatNeedsOneOfOurOwnOptionsStaysInDoubt() throws IOException {
    assertThat(
            doubtAbout(
                Kind.CARGO, GOSSIPS_ONCE, test -> test.timeLimit(1).with(TestOption.RECOVERY, 0.1)))
        .contains(new PlatformDoubt(RustModule.DIFFERENCES, /* isRefutable= */ false));
  }

  /** Runs a variation of the official test of 3b, which the nodes must fail. */
  private static Optional<PlatformDoubt> doubtAbout(
      Kind kind, NodeFactory nodes, UnaryOperator<OfficialTest.Builder> variation)
      throws IOException {
    TestSpec spec =
        TestSpec.of("3b").program(new UserProgram(Path.of("node"), kind, null, List.of())).build();
    Part part = PartSelector.select(spec).get(0);
    OfficialTest test = variation.apply(part.tests().get(0).but()).build();
    try (TrialRunner runner = new TrialRunner(spec, part, new FactoryNodes(nodes))) {
      Outcome outcome = runner.run(Trial.small(test, 1), Trace.NONE);
      assertThat(outcome.hasFailed()).isTrue();
      return PlatformDoubt.about(outcome, runner);
    }
  }
}
