package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests {@link Simulation#endingEarly}. The main phase lasts from 3 s to 23 s. */
class EarlyEndTest {
  private static final OfficialTest TEST =
      OfficialTest.of("g-set").nodeCount(2).concurrency("10n").rate(10).timeLimit(20).build();

  record Add() {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<Integer> value) {}

  record Heartbeat() {}

  /** A node that never replies to an add, and whose slow reads return a value that nobody added. */
  private record PhantomReader(Collaborators node) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Add.class, (client, add) -> neverReply());
      on.request(Read.class, (client, read) -> replySlowly());
    }

    private static CompletionStage<AddOk> neverReply() {
      return new CompletableFuture<>();
    }

    private CompletionStage<ReadOk> replySlowly() {
      CompletableFuture<ReadOk> reply = new CompletableFuture<>();
      node.scheduler().after(Duration.ofMillis(800), () -> reply.complete(new ReadOk(List.of(-1))));
      return reply;
    }
  }

  /** A node that forgets every add, and sends a message to an unknown node after a delay. */
  private static NodeFactory misaddressingAfter(Duration delay) {
    return node ->
        (cluster, on) -> {
          on.request(Add.class, add -> new AddOk());
          on.request(Read.class, read -> new ReadOk(List.of()));
          if (cluster.self().equals("n0")) {
            node.scheduler().after(delay, () -> node.bus().send("nobody", new Heartbeat()));
          }
        };
  }

  private static Run runEndingEarly(OfficialTest test, NodeFactory nodes) {
    return Simulation.of(test, nodes).endingEarly(kind -> true).run(1);
  }

  @Test
  void runEndsSoonAfterTheViolationAndReportsNothingThatNeedsAWholeRun() {
    Run run = runEndingEarly(TEST, PhantomReader::new);

    assertThat(Tests.anomalyKinds(Simulation.of(TEST, PhantomReader::new).run(1)))
        .contains("phantom", "never-ok", "unanswered");
    assertThat(Tests.anomalyKinds(run)).containsExactly("phantom");
    long violationNanos = run.anomalies().get(0).evidence().operations().get(0).completedAtNanos();
    assertThat(run.endedEarlyAt().orElseThrow().minusNanos(violationNanos))
        .isBetween(Duration.ZERO, Duration.ofMillis(250));
    assertThat(run.figures()).doesNotContainKey("lost");
    assertThat(run.measured()).isEqualTo(Figures.NONE);
  }

  @Test
  void runStopsThreeSecondsAfterAnAnomalyThatMaelstromMisses() {
    Run run = runEndingEarly(TEST, PhantomReader::new);

    long endNanos = run.endedEarlyAt().orElseThrow().plusMillis(1).toNanos();
    assertThat(run.history().orElseThrow().operations())
        .allMatch(Operation::hasEnded)
        .anyMatch(operation -> operation.invokedAtNanos() > endNanos)
        .allMatch(operation -> operation.invokedAtNanos() < endNanos + 2_500_000_000L)
        .allMatch(operation -> operation.completedAtNanos() < endNanos + 3_000_000_000L)
        .anyMatch(operation -> operation.isOk() && operation.completedAtNanos() > endNanos)
        .anyMatch(operation -> operation.outcome() == Outcome.INFO);
  }

  @Test
  void protocolViolationDuringRecoveryEndsTheRunBeforeTheFinalReads() {
    Run run = runEndingEarly(TEST, misaddressingAfter(Duration.ofSeconds(25)));

    assertThat(Tests.anomalyKinds(run)).containsExactly("not-a-message");
    assertThat(run.endedEarlyAt().orElseThrow().toSeconds()).isBetween(25L, 26L);
    assertThat(run.history().orElseThrow().operations()).noneMatch(Operation::isFinal);
  }

  @Test
  void runWhoseLastPhaseEndsDuringTheWindDownStillCountsAsIncomplete() {
    NodeFactory forgetsAddsAndInventsAValue =
        node ->
            (cluster, on) -> {
              on.request(Add.class, add -> new AddOk());
              on.request(Read.class, read -> new ReadOk(List.of(-1)));
            };

    Run run =
        Simulation.of(TEST.but().rate(100).timeLimit(1).build(), forgetsAddsAndInventsAValue)
            .recovering(Duration.ZERO)
            .endingEarly(kind -> true)
            .run(1);

    assertThat(run.endedEarlyAt()).isPresent();
    assertThat(Tests.anomalyKinds(run)).containsExactly("phantom");
  }

  @Test
  void lostValuesDoNotEndARun() {
    Run run = runEndingEarly(TEST, misaddressingAfter(Duration.ofHours(1)));

    assertThat(Tests.anomalyKinds(run)).containsExactly("lost");
    assertThat(run.endedEarlyAt()).isEmpty();
  }

  @Test
  void runGoesOnPastAKindThatIsNotSelected() {
    Simulation simulation = Simulation.of(TEST, PhantomReader::new);

    assertThat(simulation.endingEarly("went-back"::equals).runWithoutHistory(1))
        .isEqualTo(simulation.runWithoutHistory(1));
  }

  @Test
  void descriptionNamesTheTimeOfTheEndAndTheRemedy() {
    SkippedCheck end = new SkippedCheck.EndedEarly(12_045);

    assertThat(end.description()).contains("certain to fail at 12.045 s", "--run-to-end");
  }
}
