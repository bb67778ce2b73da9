package dev.glomers.session.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.Figures;
import dev.glomers.part.Parts;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.world.Violation;
import dev.glomers.workload.BrokenNodes;
import dev.glomers.workload.Runs;
import dev.glomers.workload.When;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which failures of real processes a busy machine excuses. */
class BusyMachineTest {
  private static final List<SkippedCheck> RAN_LATE =
      List.of(new SkippedCheck.MachineOverloaded(400));
  private static final long SECOND = 1_000_000_000;

  private final BusyMachine machine = new BusyMachine(25, 2, () -> 0.1);
  private final Figures limits = Parts.find().get("3d").limit();

  /** Returns a run of 100 operations that each took a second, which is over the limit of 3d. */
  private static Run run(List<Anomaly> anomalies, List<SkippedCheck> skipped, long messages) {
    return new Run(
        1,
        anomalies,
        skipped,
        Map.of(),
        Optional.of(LATENCY),
        100,
        messages,
        messages,
        1,
        Map.of(),
        new TreeMap<>(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        MaelstromVerdict.NO_OBJECTION);
  }

  private static final Latency LATENCY = new Latency(100, SECOND, SECOND, SECOND, SECOND);

  private static Run runWith(ProtocolViolation violation, boolean ranLate) {
    return run(List.of(new Violation(violation).anomaly()), ranLate ? RAN_LATE : List.of(), 0);
  }

  private static Run runWithoutInit(boolean isComputing) {
    return runWith(new ProtocolViolation.InitTimedOut("n0", 10, "", isComputing, List.of()), false);
  }

  @Test
  void missedInitOfAComputingNodeIsExcusedIfOtherProgramsCompeteWithIt() {
    assertThat(new BusyMachine(25, 2, () -> 0.5).excuse(runWithoutInit(true), limits))
        .get()
        .asString()
        .contains("load of 25");
    assertThat(new BusyMachine(25, 2, () -> 1).excuse(runWithoutInit(true), limits)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.1, false, true", "0.5, true, true", "0.5, false, false", "1, true, false"})
  void missedSetUpOfAnIdleNodeIsExcusedIfOtherProgramsStarveItOrDelayTheTester(
      double shareOfCore, boolean ranLate, boolean isExcused) {
    BusyMachine busy = new BusyMachine(25, 2, () -> shareOfCore);
    ProtocolViolation init = new ProtocolViolation.InitTimedOut("n0", 10, "", false, List.of());
    ProtocolViolation topology =
        new ProtocolViolation.SetUpFailed(
            "n0", "topology", new RpcException(ErrorCode.TIMEOUT, "no reply"), List.of());

    assertThat(busy.excuse(runWith(init, ranLate), limits).isPresent()).isEqualTo(isExcused);
    assertThat(busy.excuse(runWith(topology, ranLate), limits).isPresent()).isEqualTo(isExcused);
  }

  @Test
  void replyToInitWithoutANewlineIsNotExcused() {
    ProtocolViolation init = new ProtocolViolation.InitTimedOut("n0", 10, "{}", false, List.of());

    assertThat(machine.excuse(runWith(init, true), limits)).isEmpty();
  }

  @Test
  void everyMissedDeadlineButNoWrongDataCouldComeFromLoad() {
    Anomaly duplicate = new Anomaly("duplicate", new Evidence.Text("7 was returned twice"), false);

    assertThat(BusyMachine.couldCause(runWithoutInit(false))).isTrue();
    assertThat(BusyMachine.couldCause(runIgnoringClients(When.ALWAYS))).isTrue();
    assertThat(BusyMachine.couldCause(run(List.of(duplicate), RAN_LATE, 0))).isFalse();
  }

  @Test
  void latencyIsExcusedOnlyIfTheWorkbenchRanLateToo() {
    assertThat(machine.excuse(run(List.of(), RAN_LATE, 0), limits)).isPresent();
    assertThat(machine.excuse(run(List.of(), List.of(), 0), limits)).isEmpty();
  }

  private static Run runIgnoringClients(When when) {
    Simulation echo =
        Runs.simulation("echo", 1, 10, BrokenNodes.ignoringClients(unused -> new Echo(), when));
    return echo.run(1);
  }

  @Test
  void timeoutsAreExcusedOnlyIfOtherProgramsStarveANodeThatCanAnswer() {
    Run fallsSilent = runIgnoringClients(When.fromSecond(5));

    assertThat(machine.excuse(fallsSilent, Figures.NONE)).isPresent();
    assertThat(new BusyMachine(25, 2, () -> 0.5).excuse(fallsSilent, Figures.NONE)).isEmpty();
    assertThat(machine.excuse(runIgnoringClients(When.ALWAYS), Figures.NONE)).isEmpty();
  }

  @Test
  void timeoutsDoNotExcuseWrongDataInTheSameRun() {
    Anomaly duplicate = new Anomaly("duplicate", new Evidence.Text("7 was returned twice"), false);
    Run run = runIgnoringClients(When.fromSecond(5)).with(duplicate);

    assertThat(BusyMachine.couldCause(run)).isFalse();
    assertThat(machine.excuse(run, Figures.NONE)).isEmpty();
  }

  @Test
  void onlyALateReplyIsExcusedAmongTheRepliesToClosedClients() {
    assertThat(excuseSilence(new ProtocolViolation.LateReply("n0", "c2", 5000))).isPresent();
    assertThat(excuseSilence(new ProtocolViolation.SecondReply("n0", "c2", "init"))).isEmpty();
    assertThat(excuseSilence(new ProtocolViolation.ReplyToRedelivery("n0", "c2", "echo")))
        .isEmpty();
  }

  private Optional<String> excuseSilence(ProtocolViolation cause) {
    Anomaly silence = new Violation(new ProtocolViolation.Silenced(5 * SECOND, cause)).anomaly();
    return machine.excuse(runIgnoringClients(When.fromSecond(5)).with(silence), Figures.NONE);
  }

  @Test
  void tooManyMessagesAndWrongDataAreNeverExcused() {
    Anomaly duplicate = new Anomaly("duplicate", new Evidence.Text("7 was returned twice"), false);

    assertThat(machine.excuse(run(List.of(), RAN_LATE, 9_000), limits)).isEmpty();
    assertThat(machine.excuse(run(List.of(duplicate), RAN_LATE, 0), limits)).isEmpty();
  }
}
