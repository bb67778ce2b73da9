package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.session.TestRunner;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the run that a check makes of an official test, and what the check says about it. */
class OfficialRunTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"3c, true", "3d, true", "4, true", "6b, true", "6c, true", "6c, false"})
  void nodeIsIsolatedForNearlyTheWholeTest(String number, boolean isSimulated) {
    Part part = Parts.find().get(number);
    List<Trial> official = new Ladder(part, isSimulated, /* canBePreempted= */ false).official();
    Trial trial = official.get(official.size() - 1);
    OfficialTest idle = trial.test().but().rate(0).build();
    Transcript transcript = new Transcript();

    Simulation.of(part, idle).run(trial.seed(), transcript);

    List<Transcript.FaultEvent> events = transcript.faultEvents();
    assertThat(events.get(0).blockedSenders().values())
        .anyMatch(senders -> senders.size() == idle.nodeCount() - 1);
    assertThat(Duration.ofNanos(events.get(1).timeNanos() - events.get(0).timeNanos()))
        .isBetween(Duration.ofSeconds(18), Duration.ofSeconds(19));
  }

  /** At this rate, each node queues about 50 writes a second. */
  private PartResult checkRegisters(int batchSize, int queueCapacity) throws IOException {
    return FactoryNodes.check(
        TestSpec.of("6c").properties(Map.of("glomers.part.rate", "100")).build(),
        new FactoryNodes(
            node -> new BatchingRegisters(node.bus(), node.scheduler(), batchSize, queueCapacity)),
        directory);
  }

  @Test
  @Tag("long")
  void queueThatFillsOnlyInTheLongestPartitionIsFound() throws IOException {
    PartResult result = checkRegisters(/* batchSize= */ 1000, /* queueCapacity= */ 700);

    assertThat(FactoryNodes.summaryOf(result)).startsWith("the official test ");
  }

  static List<String> cheapParts() {
    return Suite.choose(List.of("1"), List.of("1", "3b", "3c"));
  }

  @ParameterizedTest
  @MethodSource("cheapParts")
  void cheapOfficialTestRunsWithThirtySeedsAndPipeDelays(String number) throws IOException {
    Part part = Parts.find().get(number).with(Map.of(Solution.PROPERTY, "textbook"));
    Set<Long> seeds = new TreeSet<>();
    NodesUnderTest.Simulated nodes = (unused, test) -> Simulation.of(part, test);

    try (TrialRunner runner = new TrialRunner(TestSpec.of(number).build(), part, nodes)) {
      TrialSchedule recording =
          trial -> {
            if (trial
                .test()
                .equals(OfficialRun.withPipeDelays(runner.ladder().lastOfficialTest()))) {
              seeds.add(trial.seed());
            }
            return runner.run(trial, Trace.NONE);
          };
      FindingFiles files = new FindingFiles(Optional.of(new CacheDirectory(directory)));
      FailureExplainer explainer = new FailureExplainer(part, runner, files);
      FactoryNodes.climb(part, runner, recording, explainer);
    }

    assertThat(seeds).containsAll(LongStream.rangeClosed(1, 30).boxed().toList());
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "3c, 2", "3d, 0", "4, 3", "6c, 0"})
  void realProcessesRepeatOnlySmallOfficialTestsWithPartitions(String number, int count) {
    Ladder ladder =
        new Ladder(Parts.find().get(number), /* isSimulated= */ false, /* canBePreempted= */ false);

    assertThat(ladder.furtherOfficial()).hasSize(count);
  }

  @Test
  @Tag("long")
  void nodeThatIsOnlySlowToCatchUpPassesWithAdvice() throws IOException {
    PartResult result = checkRegisters(/* batchSize= */ 7, Integer.MAX_VALUE);

    assertThat(result)
        .isInstanceOfSatisfying(
            PartResult.Passed.class,
            pass -> assertThat(pass.caveats()).anyMatch(each -> each.endsWith("to catch up")));
  }

  @Test
  @Tag("long")
  void anomalyOfRealProcessesThatDoesNotRecurRemainsAWeakness() throws IOException {
    FactoryNodes slow =
        new FactoryNodes(
            node -> new BatchingRegisters(node.bus(), node.scheduler(), 7, Integer.MAX_VALUE));
    NodesUnderTest asProcesses =
        new NodesUnderTest.Real() {
          @Override
          public Optional<String> buildHash() {
            return Optional.empty();
          }

          @Override
          public TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter stderr) {
            throw new AssertionError("the simulator supplies the runs");
          }
        };
    TestSpec spec = TestSpec.of("6c").properties(Map.of("glomers.part.rate", "100")).build();

    Part part = PartSelector.select(spec).get(0);
    FindingFiles files = new FindingFiles(Optional.of(new CacheDirectory(directory)));

    // The climb judges as for real processes, but the simulator supplies the runs.
    try (TrialRunner real = new TrialRunner(spec, part, asProcesses);
        TrialRunner simulated = new TrialRunner(spec, part, slow);
        TrialSchedule schedule = TrialSchedule.onDemand(simulated)) {
      FailureExplainer explainer = new FailureExplainer(part, simulated, files);
      PartResult result = FactoryNodes.climb(part, real, schedule, explainer);

      assertThat(FactoryNodes.labelOf(result)).isEqualTo("WEAK");
      assertThat(FactoryNodes.summaryOf(result)).contains("no other run");
    }
  }

  @Test
  void counterGetsNoMoreTimeThanMaelstromGivesIt() {
    Part part = Parts.find().get("4").with(Map.of("glomers.solution", "textbook-cas-counter"));
    Ladder ladder = new Ladder(part);
    Trial trial = ladder.official().get(0);
    Run stale =
        LongStream.range(1, 20)
            .mapToObj(Simulation.of(part, trial.test())::run)
            .filter(run -> !run.valid())
            .findFirst()
            .orElseThrow();

    assertThat(TrialJudge.withTimeForBacklog(trial, stale)).isEmpty();
  }

  @Test
  void onlyTheFiguresNearTheirLimitsAreMentioned() {
    Figures measured = new Figures(Map.of(Figure.MSGS_PER_OP, 25.0, Figure.LATENCY_MAX, 520.0));

    assertThat(OfficialAdvice.describeNarrowMargin(measured, Parts.find().get("3d").limit()))
        .get()
        .asString()
        .endsWith(": 520 max ms, limit 600");
  }
}
