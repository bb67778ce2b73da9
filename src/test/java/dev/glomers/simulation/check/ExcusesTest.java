package dev.glomers.simulation.check;

import static dev.glomers.simulation.Tests.anomalyKinds;
import static dev.glomers.workload.BrokenNodes.ignoringClients;
import static dev.glomers.workload.BrokenNodes.intercepted;
import static dev.glomers.workload.BrokenNodes.timeSinceRunStart;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.Heal;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.Victims;
import dev.glomers.simulation.check.ExcuseNodes.Add;
import dev.glomers.simulation.check.ExcuseNodes.Heartbeat;
import dev.glomers.simulation.check.ExcuseNodes.Read;
import dev.glomers.workload.BrokenNodes.IncomingMessage;
import dev.glomers.workload.BrokenNodes.Interceptor;
import dev.glomers.workload.When;
import dev.glomers.workload.transaction.TxnMessages.Txn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Tests that a broken node cannot hide behind a skipped check, or behind a failure that the
 * checkers tolerate in a correct node. Each such run must be invalid, or at least inconclusive.
 *
 * <p>The tests of each workload's checker cover the limits of its searches.
 */
class ExcusesTest {
  private static final NodeFactory ECHO = collaborators -> new Echo();

  /** The main phase of these tests is over by this second, and the final operations come later. */
  private static final int END_OF_MAIN_PHASE = 10;

  private static final When DURING_MAIN_PHASE = (node, now) -> now.toSeconds() < END_OF_MAIN_PHASE;

  // A slow network

  @Test
  void slowNetworkDoesNotExcuseNodesThatAnswerNoClient() {
    NodeFactory mute = ignoringClients(ExcuseNodes.REGISTERS, When.ALWAYS);
    Run run = run(slowLinKv().nemesis(List.of("partition")), ExcuseNodes.withHeartbeats(mute));
    assertThat(anomalyKinds(run)).containsExactlyInAnyOrder("unanswered", "never-ok");
  }

  @Test
  void slowNetworkDoesNotExcuseAClusterInWhichOnlyOneNodeAnswers() {
    NodeFactory onlyN0 = ignoringClients(ExcuseNodes.REGISTERS, When.atNodes("n1", "n2"));
    Run run = run(slowLinKv(), ExcuseNodes.withHeartbeats(onlyN0));
    assertThat(anomalyKinds(run)).containsExactly("unanswered");
  }

  @Test
  void veryHighLatencyDoesNotExcuseANodeThatStopsAnswering() {
    NodeFactory stopping = ignoringClients(ECHO, When.fromSecond(4).and(When.atNodes("n1")));
    Run run = run(test("echo", 2).latency(1000), stopping);
    assertThat(anomalyKinds(run)).containsExactly("unanswered");
  }

  @Test
  void correctNodesAreValidAlthoughASlowNetworkMakesTheirClientsTimeOut() {
    Run run = run(slowLinKv().timeLimit(10), ExcuseNodes.withHeartbeats(ExcuseNodes.REGISTERS));
    assertThat(run.history().orElseThrow().operations())
        .anyMatch(operation -> operation.failedWith(ErrorCode.TIMEOUT));
    assertValid(run);
  }

  @Test
  void nodesThatOnlyTheLatencyPacesAreValidAfterItHasEnded() {
    NodeFactory pingPong =
        collaborators ->
            (cluster, on) -> {
              new Echo().start(cluster, on);
              on.message(Heartbeat.class, (src, ping) -> collaborators.bus().send(src, ping));
              cluster.peers().forEach(peer -> collaborators.bus().send(peer, new Heartbeat()));
            };
    Simulation simulation = Simulation.of(test("echo", 2).latency(1000).build(), pingPong);
    assertValid(simulation.recovering(Duration.ofSeconds(1)).run(1));
  }

  @Test
  void nodesThatAnswerOnlyOnceTheLatencyHasEndedAreInconclusive() {
    assertInconclusive(run(slowLinKv(), ignoringClients(ExcuseNodes.REGISTERS, DURING_MAIN_PHASE)));
  }

  @Test
  void slowNetworkExcusesANodeThatIsTemporarilyUnavailable() {
    NodeFactory electing =
        failing(
            ExcuseNodes.REGISTERS, ErrorCode.TEMPORARILY_UNAVAILABLE, ExcusesTest::isInMainPhase);
    assertInconclusive(run(slowLinKv(), electing));
  }

  @Test
  void slowNetworkExcusesNoOtherError() {
    NodeFactory crashing =
        failing(ExcuseNodes.REGISTERS, ErrorCode.CRASH, ExcusesTest::isInMainPhase);
    assertThat(anomalyKinds(run(slowLinKv(), crashing))).containsExactly("never-ok");
  }

  // Faults

  @Test
  void nodesThatAnswerOnlyOnceTheFaultsHaveEndedAreInconclusive() {
    NodeFactory late = ignoringClients(ExcuseNodes.REGISTERS, DURING_MAIN_PHASE);
    // A partition is an excuse only if it has messages to drop.
    assertInconclusive(
        run(test("lin-kv", 3).nemesis(List.of("partition")), ExcuseNodes.withHeartbeats(late)));
  }

  @Test
  void killsAndPausesDoNotExcuseLowAvailabilityOfRunningNodes() {
    NodeFactory crashing =
        failing(
            ECHO,
            ErrorCode.CRASH,
            request -> isInMainPhase(request) && isInEvenMillisecond(request));
    assertThat(anomalyKinds(run(availableEcho(), crashing))).containsExactly("availability");
  }

  @Test
  void correctNodesNeedNotBeAvailableWhileTheyAreDown() {
    Run run = run(availableEcho(), ECHO);
    assertThat(run.skippedChecks()).contains(SkippedCheck.Simple.NODES_WERE_DOWN);
    assertValid(run);
  }

  @Test
  void restartDoesNotExcuseRefusedEchoesOnceTheNodeIsRunning() {
    NodeFactory refusingAfterRestart =
        collaborators -> {
          boolean isRestart = timeSinceRunStart(collaborators.scheduler()).toSeconds() > 0;
          return failing(
                  ECHO,
                  ErrorCode.NOT_SUPPORTED,
                  request -> isRestart && isInMainPhase(request) && isInEvenMillisecond(request))
              .create(collaborators);
        };
    OfficialTest.Builder test = test("echo", 1).timeLimit(6).nemesis(List.of("kill"));
    assertThat(anomalyKinds(run(test.nemesisInterval(1), refusingAfterRestart)))
        .containsExactly("wrong-echo");
  }

  @Test
  void killsDoNotExcuseWritesThatARunningNodeNeverReplicates() {
    OfficialTest.Builder test = transactions(3).nemesis(List.of("kill"));
    Run run = Simulation.of(test.build(), ExcuseNodes.LOCAL_REGISTERS).killing(Victims.ONE).run(1);
    assertThat(anomalyKinds(run)).contains("diverged");
  }

  // Faults that never end

  @Test
  void skippingTheRecoveryDoesNotExcuseFailuresInATestWithoutFaults() {
    Simulation mute = Simulation.of(test("echo", 1).build(), ignoringClients(ECHO, When.ALWAYS));
    assertThat(anomalyKinds(mute.healing(Heal.NONE).run(1))).containsExactly("never-ok");
  }

  @Test
  void nodeThatAnswersNothingIsInconclusiveOutsideTheCoreAndInvalidInside() {
    OfficialTest test = test("echo", 3).nemesis(List.of("partition")).build();
    List<Run> runs =
        test.nodeIds().stream()
            .map(node -> Simulation.of(test, ignoringClients(ECHO, When.atNodes(node))))
            .map(simulation -> simulation.healing(Heal.CORE).run(1))
            .toList();
    assertThat(runs).filteredOn(run -> anomalyKinds(run).contains("unanswered")).hasSize(2);
    assertThat(runs)
        .filteredOn(Run::valid)
        .singleElement()
        .satisfies(ExcusesTest::assertInconclusive);
  }

  @Test
  void unhealedNodesDoNotExcuseAddsThatTheCoreLoses() {
    Simulation isolated = Simulation.of(test("g-counter", 3).build(), ExcuseNodes.LOCAL_COUNTER);
    assertThat(anomalyKinds(isolated.healing(Heal.CORE).run(1))).contains("lost-add");
  }

  // Errors that a correct node may return

  @Test
  void laterReadOfAnotherKeyIsNoRetryOfAReadThatIsAlwaysRefused() {
    NodeFactory refusingOldKey =
        failing(
            ExcuseNodes.REGISTERS,
            ErrorCode.TEMPORARILY_UNAVAILABLE,
            request -> !isInMainPhase(request) && request.body().equals(new Read(0)));
    Run run = run(test("lin-kv", 1).latency(1), refusingOldKey);
    assertThat(anomalyKinds(run)).containsExactly("unanswered");
  }

  @Test
  void successAtAnotherNodeDoesNotExcuseANodeThatAlwaysReportsAConflict() {
    NodeFactory conflicting =
        failing(
            ExcuseNodes.LOCAL_REGISTERS,
            ErrorCode.TXN_CONFLICT,
            request -> request.node().equals("n1"));
    assertThat(anomalyKinds(run(transactions(2), conflicting))).containsExactly("unanswered");
  }

  @Test
  void correctNodesMayAbortEveryFinalTransactionThatOverlapsAnother() {
    Run run = run(transactions(12).latency(10), ExcuseNodes.ABORTING_ON_OVERLAP);
    assertThat(run.history().orElseThrow().operations())
        .anyMatch(operation -> operation.isFinal() && operation.failedWith(ErrorCode.TXN_CONFLICT));
    assertValid(run);
  }

  @Test
  void successfulReadsDoNotExcuseANodeThatAbortsEveryWrite() {
    NodeFactory readOnly =
        failing(
            ExcuseNodes.LOCAL_REGISTERS,
            ErrorCode.ABORT,
            request -> request.body() instanceof Txn txn && !txn.writes().isEmpty());
    assertThat(anomalyKinds(run(transactions(1), readOnly))).containsExactly("unanswered");
  }

  @Test
  void counterThatServesOnlyAddsOfZeroInTheMainPhaseIsInconclusive() {
    NodeFactory stuckAtZero =
        failing(
            ExcuseNodes.LOCAL_COUNTER,
            ErrorCode.CRASH,
            request ->
                isInMainPhase(request) && request.body() instanceof Add add && add.delta() != 0);
    assertInconclusive(run(test("g-counter", 1), stuckAtZero));
  }

  @Test
  void counterThatServesOnlyAddsOfZeroAfterTheMainPhaseIsInvalid() {
    NodeFactory stuck =
        failing(
            ExcuseNodes.LOCAL_COUNTER,
            ErrorCode.CRASH,
            request ->
                !isInMainPhase(request) && request.body() instanceof Add add && add.delta() != 0);
    assertThat(anomalyKinds(run(test("g-counter", 1), stuck))).containsExactly("unanswered");
  }

  // Checks that do not apply

  @Test
  void modelWithoutIsolationDoesNotExcuseReplicasThatDiverge() {
    Run run =
        run(transactions(2).consistencyModels(List.of("sequential")), ExcuseNodes.LOCAL_REGISTERS);
    assertThat(run.skippedChecks())
        .contains(
            SkippedCheck.Simple.NO_ISOLATION_MODEL,
            SkippedCheck.Simple.VERSIONS_NOT_INSPECTABLE,
            SkippedCheck.Simple.NO_INVARIANTS);
    assertThat(anomalyKinds(run)).containsExactly("diverged", "unreplicated");
  }

  @Test
  void runThatIsStoppedBeforeTheFinalReadsIsInconclusive() {
    Simulation isolated = Simulation.of(test("g-counter", 2).build(), ExcuseNodes.LOCAL_COUNTER);
    assertInconclusive(isolated.until(4_000_000_000L).run(1));
  }

  private static OfficialTest.Builder test(String workload, int nodeCount) {
    return Tests.of(workload, nodeCount, 30, 2, 0).but().concurrency("2n");
  }

  private static OfficialTest.Builder slowLinKv() {
    return test("lin-kv", 3).latency(100).latencyDist("exponential");
  }

  private static OfficialTest.Builder availableEcho() {
    return test("echo", 5)
        .timeLimit(5)
        .nemesis(List.of("kill", "pause"))
        .nemesisInterval(1)
        .concurrency("20n")
        .availability(Optional.of("total"));
  }

  private static OfficialTest.Builder transactions(int nodeCount) {
    return test("txn-rw-register", nodeCount).consistencyModels(List.of("read-committed"));
  }

  private static boolean isInMainPhase(IncomingMessage request) {
    return DURING_MAIN_PHASE.holds(request.node(), request.now());
  }

  private static boolean isInEvenMillisecond(IncomingMessage request) {
    return request.now().toMillis() % 2 == 0;
  }

  /** Returns nodes that reply to the selected requests with an error, and do not apply them. */
  private static NodeFactory failing(
      NodeFactory correct, ErrorCode error, Predicate<IncomingMessage> isSelected) {
    Interceptor interceptor =
        (request, correctHandler) -> {
          if (isSelected.test(request)) {
            throw new RpcException(error, "failed on purpose");
          }
          return correctHandler.get();
        };
    return intercepted(correct, () -> interceptor);
  }

  private static Run run(OfficialTest.Builder test, NodeFactory nodes) {
    return Simulation.of(test.build(), nodes).run(1);
  }

  private static void assertValid(Run run) {
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.inconclusive()).as("inconclusive: %s", run.unchecked()).isFalse();
  }

  private static void assertInconclusive(Run run) {
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.inconclusive()).as("inconclusive: %s", run.unchecked()).isTrue();
  }
}
