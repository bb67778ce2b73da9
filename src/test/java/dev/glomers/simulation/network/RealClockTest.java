package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RealClockTest {
  private final Clock clock = new RealClock();

  @Test
  void eventsRunDuringAComputationWhoseResultReturnsToTheSimulationsThread() {
    CompletableFuture<String> setByAnEvent = new CompletableFuture<>();
    List<Object> received = new ArrayList<>();

    clock.compute(
        setByAnEvent::join, result -> received.addAll(List.of(result, Thread.currentThread())));
    clock.after(0, () -> setByAnEvent.complete("done"));
    clock.runUntilSettled(0, () -> !received.isEmpty());

    assertThat(received).containsExactly("done", Thread.currentThread());
  }

  @Test
  void failureOfAComputationIsThrownOnTheSimulationsThread() {
    clock.compute(() -> Integer.parseInt("not a number"), unused -> {});

    assertThatIllegalStateException()
        .isThrownBy(clock::step)
        .withCauseInstanceOf(NumberFormatException.class);
  }
}
