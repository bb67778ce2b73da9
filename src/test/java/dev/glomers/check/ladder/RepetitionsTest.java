package dev.glomers.check.ladder;

import static dev.glomers.check.ladder.FactoryNodes.labelOf;
import static dev.glomers.check.ladder.FactoryNodes.summaryOf;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.CORRECT;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.INVENTS_A_VALUE;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.INVENTS_A_VALUE_WHILE_LATE;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.LATE;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.LOSES_A_VALUE;
import static dev.glomers.check.ladder.ScriptedProcesses.Behavior.LOSES_A_VALUE_WHILE_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.ScriptedProcesses.Attempt;
import dev.glomers.check.ladder.ScriptedProcesses.Behavior;
import dev.glomers.check.ladder.ScriptedProcesses.Finished;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.protocol.Json;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that no repetition of a run hides wrong or missing data, and that lateness fails no part.
 */
class RepetitionsTest {
  private static final int OFFICIAL_NODE_COUNT = 5;

  record Generate() {}

  record GenerateOk(Json id) {}

  @TempDir Path directory;

  private PartResult check(Function<Attempt, Behavior> script) throws IOException {
    return check3b(new ScriptedProcesses(script));
  }

  private PartResult check3b(NodesUnderTest nodes) throws IOException {
    return FactoryNodes.check(TestSpec.of("3b").build(), nodes, directory);
  }

  private static boolean isOfficial(Attempt attempt) {
    return attempt.test().timeLimit() > Ladder.SHORT_TRIAL_SECONDS;
  }

  private static boolean hasFewerNodes(Attempt attempt) {
    return attempt.test().nodeCount() < OFFICIAL_NODE_COUNT;
  }

  private static boolean isHarder(Attempt attempt) {
    return attempt.test().clients() > OFFICIAL_NODE_COUNT || !attempt.test().nemesis().isEmpty();
  }

  private static boolean isSmall(Attempt attempt) {
    return !isOfficial(attempt) && !isHarder(attempt) && !hasFewerNodes(attempt);
  }

  private static boolean isShortRun(Attempt attempt) {
    return isSmall(attempt) && attempt.number() == 1 && attempt.seed() < Pursuit.FIRST_SEED;
  }

  @Test
  void lossThatDoesNotRecurAloneIsAWeaknessWhoseRunIsKept() throws IOException {
    PartResult result =
        check(run -> isOfficial(run) && !run.isAlone() ? LOSES_A_VALUE_WHILE_LATE : CORRECT);

    assertThat(labelOf(result)).isEqualTo("WEAK");
    assertThat(summaryOf(result)).startsWith("the official test").endsWith("has confirmed");
    Finding finding = result.finding().orElseThrow();
    assertThat(finding.kind()).isIn("lost", "missing");
    Path files = finding.runFiles().orElseThrow();
    assertThat(files.resolve("report.html")).isNotEmptyFile();
    assertThat(((Passed) result).caveats()).anyMatch(caveat -> caveat.endsWith(files.toString()));
  }

  @Test
  void nodesThatAreLateOnlyBesideOtherRunsPass() throws IOException {
    assertThat(labelOf(check(run -> run.isAlone() ? CORRECT : LATE))).isEqualTo("PASSED");
  }

  @Test
  void valueThatOnlyAShortRunMissesIsNoWeakness() throws IOException {
    PartResult result = check(run -> isShortRun(run) ? LOSES_A_VALUE : CORRECT);

    assertThat(labelOf(result)).isEqualTo("PASSED");
  }

  @Test
  void lossThatOneShortRunHadIsPursuedUntilItRecurs() throws IOException {
    PartResult result =
        check(
            run ->
                isShortRun(run) || run.seed() == Pursuit.FIRST_SEED + 5 ? LOSES_A_VALUE : CORRECT);

    assertThat(summaryOf(result)).startsWith("a small test").contains("fails");
  }

  @Test
  void requestWithoutAHandlerFailsWithoutWaitingForTheRecovery() throws IOException {
    ScriptedProcesses broadcastNodes = new ScriptedProcesses(run -> CORRECT);
    Part part = Parts.find().get("2");

    try (TrialRunner runner = new TrialRunner(TestSpec.of("2").build(), part, broadcastNodes)) {
      Trial.Outcome shortRun = runner.runShort(runner.ladder().brief(), Trace.NONE);

      assertThat(new ShortRun().decides(shortRun)).isTrue();
      assertThat(shortRun.hasFailed()).isTrue();
    }
  }

  @Test
  void pursuitWithoutAVerdictBlocksNoPart() throws IOException {
    PartResult result =
        check(
            run -> {
              if (run.seed() >= Pursuit.FIRST_SEED) {
                throw new UserError("this machine is busy");
              }
              return isShortRun(run) ? LOSES_A_VALUE : CORRECT;
            });

    assertThat(labelOf(result)).isEqualTo("PASSED");
    assertThat(((Passed) result).caveats()).anyMatch(caveat -> caveat.contains("is busy"));
  }

  @Test
  void nodesWithoutASymptomAreNotPursued() throws IOException {
    ScriptedProcesses nodes = new ScriptedProcesses(run -> CORRECT);

    check3b(nodes);

    assertThat(nodes.finishedRuns()).allMatch(run -> run.attempt().seed() < Pursuit.FIRST_SEED);
  }

  @Test
  void symptomThatTheRecoveryMayCureGetsOneLineAndNoTrace() throws IOException {
    assertThat(evidenceOfShortRuns(LOSES_A_VALUE))
        .containsExactly(
            "3b-broadcast: a run with 1 s to recover has failed, so it is repeated with 10 s.");
  }

  @Test
  void onlyWrongDataOfTheOfficialNumberOfNodesIsShownBeforeTheVerdict() throws IOException {
    assertThat(String.join("\n", evidenceOfShortRuns(INVENTS_A_VALUE)))
        .containsOnlyOnce("Provisional")
        .contains("read_ok");
    assertThat(evidenceOfShortRuns(INVENTS_A_VALUE, /* testCount= */ 1)).isEmpty();
  }

  private List<String> evidenceOfShortRuns(Behavior behavior) throws IOException {
    return evidenceOfShortRuns(behavior, Integer.MAX_VALUE);
  }

  /** Returns the lines that the user sees of the short runs of the first small tests. */
  private List<String> evidenceOfShortRuns(Behavior behavior, int testCount) throws IOException {
    Part part = Parts.find().get("3b");
    List<String> lines = new ArrayList<>();
    ProvisionalEvidence evidence = new ProvisionalEvidence(part, lines::add);
    NodesUnderTest nodes = new ScriptedProcesses(run -> behavior);
    try (TrialRunner runner = new TrialRunner(TestSpec.of("3b").build(), part, nodes)) {
      for (Trial trial : runner.ladder().small().stream().limit(testCount).toList()) {
        evidence.showOnce(runner.runShort(trial, Trace.NONE), runner.ladder());
      }
    }
    return lines;
  }

  @Test
  void wrongDataOfAShortRunFails() throws IOException {
    PartResult result = check(run -> isSmall(run) && run.number() == 1 ? INVENTS_A_VALUE : CORRECT);

    assertThat(labelOf(result)).isEqualTo("FAILED");
  }

  @Test
  void wrongDataFailsAlthoughTheNodesWereLateToo() throws IOException {
    PartResult result =
        check(run -> isOfficial(run) && !run.isAlone() ? INVENTS_A_VALUE_WHILE_LATE : CORRECT);

    assertThat(labelOf(result)).isEqualTo("FAILED");
  }

  @Test
  void wrongDataFailsAlthoughAnEarlierTestHasNoVerdict() throws IOException {
    Part part = Parts.find().get("3b");
    NodesUnderTest nodes = new ScriptedProcesses(run -> INVENTS_A_VALUE);
    try (TrialRunner runner = new TrialRunner(TestSpec.of("3b").build(), part, nodes)) {
      TrialSchedule withOfficialRunBeside =
          trial -> {
            runner.run(runner.ladder().official().get(0), Trace.NONE);
            throw new UserError("this machine is busy");
          };
      FindingFiles files = new FindingFiles(Optional.of(new CacheDirectory(directory)));
      FailureExplainer explainer = new FailureExplainer(part, runner, files);

      PartResult result = FactoryNodes.climb(part, runner, withOfficialRunBeside, explainer);

      assertThat(summaryOf(result)).startsWith("the official test fails");
    }
  }

  @Test
  void nodesThatRelyOnTheOfficialNumberOfNodesPass() throws IOException {
    PartResult result = check(run -> hasFewerNodes(run) ? LOSES_A_VALUE : CORRECT);

    assertThat(labelOf(result)).isEqualTo("PASSED");
  }

  @Test
  void lossWithFewerNodesIsAWeaknessIfItsRepetitionHasNoVerdict() throws IOException {
    PartResult result =
        check(
            run -> {
              if (hasFewerNodes(run) && run.seed() == 2) {
                throw new UserError("this machine is busy");
              }
              return hasFewerNodes(run) && run.seed() == 1 ? LOSES_A_VALUE : CORRECT;
            });

    assertThat(((PartResult.Passed) result).isWeak()).isTrue();
  }

  @Test
  void lossInOneRunWithFewerNodesIsAWeakness() throws IOException {
    PartResult result =
        check(run -> hasFewerNodes(run) && run.seed() == 1 ? LOSES_A_VALUE : CORRECT);

    assertThat(labelOf(result)).isEqualTo("WEAK");
  }

  @Test
  void simulatedFailureThatItsSeedDoesNotRepeatFails() throws IOException {
    AtomicBoolean hasStruck = new AtomicBoolean();
    NodesUnderTest.Simulated nodes =
        (part, test) -> {
          boolean isOfficial =
              test.timeLimit() == part.tests().get(0).timeLimit()
                  && test.rate() == part.tests().get(0).rate();
          boolean strikes = isOfficial && !hasStruck.getAndSet(true);
          NodeFactory ids =
              node ->
                  (cluster, on) ->
                      on.request(
                          Generate.class,
                          unused ->
                              new GenerateOk(
                                  Json.of(strikes ? 0 : node.scheduler().random().nextLong())));
          return new FactoryNodes(ids).simulation(part, test);
        };

    PartResult result = FactoryNodes.check(TestSpec.of("2").build(), nodes, directory);

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(result.finding().orElseThrow().kind()).isEqualTo("duplicate");
  }

  @Test
  void runWithWrongDataGetsNoMoreTimeForItsBacklog() {
    Part part = Parts.find().get("6c").with(Map.of(Solution.PROPERTY, "textbook"));
    Trial trial = new Ladder(part).official().get(0).lasting(2);
    Run slow =
        Simulation.of(part, trial.test())
            .run(trial.seed())
            .with(CommonAnomalies.UNANSWERED.toAnomaly(new Evidence.Text("a probe timed out")));
    Anomaly abortedRead = new Anomaly("G1a", new Evidence.Text("an aborted write was read"), false);

    assertThat(TrialJudge.withTimeForBacklog(trial, slow)).isPresent();
    assertThat(TrialJudge.withTimeForBacklog(trial, slow.with(abortedRead))).isEmpty();
  }

  static IntStream seeds() {
    return IntStream.range(0, Suite.choose(5, 100, 1000));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void verdictAgreesWithAllRunsThatTookPlace(int seed) throws IOException {
    ScriptedProcesses nodes = new ScriptedProcesses(attempt -> drawBehavior(seed, attempt));

    String label = labelOf(check3b(nodes));

    assertThat(label).as("%s", nodes.finishedRuns()).isIn(allowedLabels(nodes.finishedRuns()));
  }

  /**
   * Draws the same behavior for an attempt whatever the order of the threads is. A run that is
   * alone is never late, because the real load of the machine would then decide its verdict.
   */
  private static Behavior drawBehavior(int seed, Attempt attempt) {
    SplittableRandom random =
        new SplittableRandom(
            Objects.hash(
                seed, attempt.test().options().toString(), attempt.seed(), attempt.number()));
    List<Behavior> behaviors =
        List.of(
            LATE,
            LOSES_A_VALUE,
            LOSES_A_VALUE_WHILE_LATE,
            LOSES_A_VALUE_WHILE_LATE,
            random.nextBoolean() ? INVENTS_A_VALUE : INVENTS_A_VALUE_WHILE_LATE);
    Behavior drawn = behaviors.get(random.nextInt(behaviors.size()));
    return random.nextInt(3) > 0 || (attempt.isAlone() && drawn.isLate()) ? CORRECT : drawn;
  }

  private static List<String> allowedLabels(List<Finished> runs) {
    List<Finished> withBadData =
        runs.stream()
            .filter(
                run ->
                    run.behavior().inventsValue()
                        || (run.behavior().losesValue() && run.hadFullRecovery()))
            .toList();
    List<Behavior> ofRequiredTests =
        withBadData.stream()
            .filter(run -> !isHarder(run.attempt()) && !hasFewerNodes(run.attempt()))
            .map(Finished::behavior)
            .toList();
    if (ofRequiredTests.stream().anyMatch(Behavior::inventsValue)) {
      return List.of("FAILED");
    } else if (ofRequiredTests.contains(LOSES_A_VALUE)) {
      // The loss fails the part unless the check had already replaced its run.
      return List.of("FAILED", "WEAK");
    } else if (withBadData.isEmpty()) {
      return List.of("PASSED");
    }
    long seedsWithBadData =
        withBadData.stream().map(run -> run.attempt().seed()).distinct().count();
    boolean mayRelyOnNodeCount =
        seedsWithBadData > 1
            && withBadData.stream().map(Finished::attempt).allMatch(RepetitionsTest::hasFewerNodes);
    return mayRelyOnNodeCount ? List.of("WEAK", "PASSED") : List.of("WEAK");
  }
}
