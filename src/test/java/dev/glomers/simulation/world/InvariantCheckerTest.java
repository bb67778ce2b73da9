package dev.glomers.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.history.SkippedCheck;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.InvariantViolation.ConditionFalse;
import dev.glomers.simulation.world.InvariantViolation.FinalValueChanged;
import dev.glomers.simulation.world.InvariantViolation.NumberDecreased;
import dev.glomers.simulation.world.InvariantViolation.PeerOverestimated;
import dev.glomers.simulation.world.InvariantViolation.SequencesDiverged;
import dev.glomers.simulation.world.InvariantViolation.TimerFired;
import dev.glomers.workload.Runs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the checking of invariants. The nodes in these tests count their requests, and each test
 * gives them different invariants to state, some of which become false during the run.
 */
class InvariantCheckerTest {
  /** The age of a node at which the faulty invariants in these tests become false. */
  private static final Duration BUG_TIME = Duration.ofSeconds(7);

  record Generate() {}

  record GenerateOk(String id) {}

  @Test
  void runIsValidIfAllInvariantsHold() {
    Run run =
        run(
            (node, invariants) -> {
              invariants.holds("a number is not negative", node.count >= 0);
              int previousCount = (int) invariants.grows("the count", node.count);
              for (int i = previousCount; i < node.count; i++) {
                invariants.has(node.self(), i);
              }
              node.cluster.peers().forEach(peer -> invariants.knows(peer, peer, 0));
            },
            "kill");
    assertThat(run.anomalies()).isEmpty();
    assertThat(Runs.figure(run, "checked-events")).isGreaterThan(100);
    assertThat(Runs.figure(run, "fully-checked-events")).isBetween(2L, 20L);
    assertThat(run.skippedChecks()).doesNotContain(SkippedCheck.Simple.NO_INVARIANTS);
  }

  @Test
  void runReportsASkippedCheckIfNodesStateNoInvariants() {
    assertThat(run((node, invariants) -> {}).skippedChecks())
        .containsExactly(SkippedCheck.Simple.NO_INVARIANTS);
  }

  @Test
  void runEndsAtTheFirstBrokenInvariant() {
    Run run = run((node, invariants) -> invariants.holds("it is early", !node.isPastBugTime()));
    assertThat(Tests.anomalyKinds(run)).containsExactly("invariant");
    InvariantViolation violation = onlyViolation(run);
    assertThat(run.anomalies().get(0).beyondMaelstrom()).isTrue();
    assertThat(violation.invariant()).isEqualTo(new ConditionFalse("it is early"));
    assertThat(violation.summary())
        .matches(
            "n\\d broke an invariant at 7\\.\\d+ s, after the delivery of .*\"generate\".*:"
                + " it is false that it is early");
    assertThat(run.operations()).isLessThan(run((node, invariants) -> {}).operations() / 2);
    assertThat(run.skippedChecks()).contains(SkippedCheck.Simple.RUN_ENDED_EARLY);
  }

  @Test
  void decreaseOfAMonotonicNumberIsAViolation() {
    Run run =
        run(
            (node, invariants) ->
                invariants.grows("the count", node.isPastBugTime() ? 0 : node.count + 1));
    assertThat(onlyViolation(run).invariant())
        .isInstanceOfSatisfying(
            NumberDecreased.class,
            decrease -> {
              assertThat(decrease.name()).isEqualTo("the count");
              assertThat(decrease.previous()).isPositive();
              assertThat(decrease.current()).isZero();
            });
  }

  @Test
  void monotonicNumberMayRestartFromZeroAfterAKill() {
    assertThat(
            run((node, invariants) -> invariants.grows("the count", node.count), "kill")
                .anomalies())
        .isEmpty();
  }

  @Test
  void differentItemsAtTheSameIndexOfASequenceAreAViolation() {
    Run run =
        run(
            (node, invariants) -> {
              boolean diverges = node.isPastBugTime() && node.self().equals("n3");
              for (int i = (int) invariants.grows("the count", node.count); i < node.count; i++) {
                invariants.has("numbers", diverges ? i + 1 : i);
              }
            });
    InvariantViolation violation = onlyViolation(run);
    assertThat(violation.node()).isEqualTo("n3");
    assertThat(violation.invariant())
        .isInstanceOfSatisfying(
            SequencesDiverged.class,
            divergence -> {
              int index = divergence.index();
              assertThat(divergence)
                  .isEqualTo(new SequencesDiverged("numbers", index, index + 1, index));
            });
  }

  @Test
  void sequenceItemsThatOnlyKilledNodesHeldMayBeReplaced() {
    Run run =
        run(
            (node, invariants) -> {
              for (int i = (int) invariants.grows("the count", node.count); i < node.count; i++) {
                invariants.has(node.self(), List.of(node.incarnationId, i));
              }
            },
            "kill");
    assertThat(run.effects()).containsKey("kill: killed");
    assertThat(run.anomalies()).isEmpty();
  }

  @Test
  void overestimatingHowManyItemsAPeerHoldsIsAViolation() {
    Run run =
        run(
            (node, invariants) -> {
              for (int i = (int) invariants.grows("the count", node.count); i < node.count; i++) {
                invariants.has(node.self(), i);
              }
              long assumedLength = node.isPastBugTime() ? 1_000 : 0;
              node.cluster.peers().forEach(peer -> invariants.knows(peer, peer, assumedLength));
            });
    assertThat(onlyViolation(run).invariant())
        .isInstanceOfSatisfying(
            PeerOverestimated.class,
            estimate -> assertThat(estimate.assumedLength()).isEqualTo(1000));
  }

  @Test
  void changingAValueThatWasDeclaredFinalIsAViolation() {
    Run run =
        run(
            (node, invariants) ->
                invariants.settles("the phase", node.isPastBugTime() ? "late" : "early"));
    assertThat(onlyViolation(run).invariant())
        .isEqualTo(new FinalValueChanged("the phase", "early", "late"));
  }

  @Test
  void invariantsOfTheSimulatorItselfAreCheckedToo() {
    Clock clock = new Clock();
    InvariantChecker checker =
        new InvariantChecker(
            clock,
            new CoverageTracker(/* enabled= */ false),
            invariants -> invariants.holds("it is early", clock.nowNanos() < 1));
    Messenger disconnectedMessenger =
        new Messenger(new TestScheduler(), (dest, line, length) -> {});
    Node node = new Node((cluster, on) -> {}, disconnectedMessenger, line -> {});
    checker.onNodeStarted("n0");
    clock.runUntil(1);
    assertThatThrownBy(
            () -> {
              for (int event = 0; event < 100; event++) {
                checker.check("n0", node, new TimerFired());
              }
            })
        .isInstanceOf(Violation.class)
        .hasMessageContaining("the simulator broke an invariant")
        .hasMessageContaining("after a timer fired: it is false that it is early");
  }

  @Test
  void runReportsWhichCoveragePointsWereReachedOnlyIfRecordingIsEnabled() {
    NodeInvariants nodeInvariants =
        (node, invariants) -> {
          invariants.reaches("it counts", () -> node.count > 0);
          invariants.reaches("it is n0", () -> node.self().equals("n0"));
          invariants.reaches("it is nobody", () -> false);
        };
    Map<String, Boolean> reached = simulation(nodeInvariants, "kill").marking().run(1).situations();
    assertThat(reached)
        .isEqualTo(Map.of("it counts", true, "it is n0", true, "it is nobody", false));
    assertThat(simulation(nodeInvariants, "kill").run(1).situations()).isEmpty();
  }

  private static InvariantViolation onlyViolation(Run run) {
    assertThat(run.anomalies()).hasSize(1);
    return (InvariantViolation) run.anomalies().get(0).evidence();
  }

  /** The invariants that a test makes its nodes state after each event. */
  private interface NodeInvariants {
    void state(CountingNode node, Invariants invariants);
  }

  private static Run run(NodeInvariants nodeInvariants, String... faults) {
    return simulation(nodeInvariants, faults).run(1);
  }

  private static Simulation simulation(NodeInvariants nodeInvariants, String... faults) {
    return Simulation.of(
        Tests.of("unique-ids", faults),
        collaborators -> new CountingNode(collaborators, nodeInvariants)::start);
  }

  /** A unique-ID node whose IDs are a random prefix and the number of requests so far. */
  private static final class CountingNode implements Observed {
    private final Collaborators collaborators;
    private final NodeInvariants nodeInvariants;
    final String incarnationId;
    Cluster cluster = new Cluster("n0", List.of("n0"));
    int count;

    CountingNode(Collaborators collaborators, NodeInvariants nodeInvariants) {
      this.collaborators = collaborators;
      this.nodeInvariants = nodeInvariants;
      this.incarnationId = Long.toString(collaborators.scheduler().random().nextLong());
    }

    void start(Cluster cluster, Handlers on) {
      this.cluster = cluster;
      on.request(Generate.class, generate -> new GenerateOk(incarnationId + count++));
      on.observe(this);
    }

    @Override
    public void invariants(Invariants invariants) {
      nodeInvariants.state(this, invariants);
    }

    String self() {
      return cluster.self();
    }

    boolean isPastBugTime() {
      return collaborators.scheduler().now().compareTo(BUG_TIME) > 0;
    }
  }
}
