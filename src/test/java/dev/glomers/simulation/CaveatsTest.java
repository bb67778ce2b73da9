package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.acme.Unsimulated;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a construct which the simulator runs differently than a real node is named, and never
 * makes a run invalid. The classes that are nested in a challenge are its beans.
 */
class CaveatsTest {
  private static final Part PART = Parts.find().get("2-unique-ids");
  private static final OfficialTest TEST =
      OfficialTest.of("unique-ids").nodeCount(1).timeLimit(1).rate(20).build();

  private static Run run(Class<? extends Challenge> challenge) {
    return Simulation.of(TEST, Wiring.of(PART, challenge, challenge.getDeclaredClasses())).run(1);
  }

  static Stream<Arguments> challengesThatFailOnlyInTheSimulator() {
    return Stream.of(
        arguments(
            Unsimulated.ClockIds.class,
            "duplicate.*ClockIds.generate\\(Unsimulated.java:\\d+\\) calls System.currentTimeMillis"),
        arguments(Unsimulated.ScheduledReplies.class, "replyToAll\\(\\) has @Scheduled"),
        arguments(Unsimulated.DelayedUni.class, "calls UniOnItemDelay.by.*use Scheduler.delay"),
        arguments(Unsimulated.OtherThread.class, "\"worker\" used the node n0.*calls new Thread"));
  }

  @ParameterizedTest
  @MethodSource("challengesThatFailOnlyInTheSimulator")
  void runHasNoVerdictAndNamesTheConstruct(Class<? extends Challenge> challenge, String cause) {
    assertThatThrownBy(() -> run(challenge))
        .isInstanceOf(CannotSimulateException.class)
        .hasMessageMatching("(?s).*" + cause + ".*");
  }

  static Stream<Arguments> challengesThatWork() {
    return Stream.of(
        arguments(Unsimulated.Timeout.class, "calls CompletableFuture.orTimeout()"),
        arguments(Unsimulated.CommonPool.class, "calls CompletableFuture.thenApplyAsync()"),
        arguments(Unsimulated.Locked.class, "update() uses the interceptor annotation @Lock"),
        arguments(Unsimulated.Decorated.class, "Inner uses the decorator"),
        arguments(Unsimulated.AsyncObserver.class, "receive() uses @ObservesAsync"),
        arguments(Unsimulated.ConditionalObserver.class, "uses Reception.IF_EXISTS"),
        arguments(Unsimulated.AsyncSender.class, "calls Event.fireAsync()"),
        arguments(Unsimulated.Handles.class, "calls Instance.getHandle()"),
        arguments(Unsimulated.UsesArc.class, "calls Arc.container()"),
        arguments(Unsimulated.UsesCdi.class, "calls CDI.current()"),
        arguments(Unsimulated.BesideAnObserver.class, "Warmup never runs, because"));
  }

  @ParameterizedTest
  @MethodSource("challengesThatWork")
  void validRunNamesTheConstructAndClaimsNothingAboutMaelstrom(
      Class<? extends Challenge> challenge, String construct) {
    Run run = run(challenge);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.unchecked()).anyMatch(note -> note.contains(construct));
    assertThat(run.maelstrom().predictable()).isFalse();
  }

  @Test
  void constructThatMayHideAnAnomalyMakesTheRunInconclusive() {
    assertThat(run(Unsimulated.Locked.class).inconclusive()).isTrue();
  }
}
