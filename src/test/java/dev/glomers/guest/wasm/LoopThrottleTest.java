package dev.glomers.guest.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.StdoutLine;
import dev.glomers.simulation.network.Packet;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class LoopThrottleTest {
  private static final long SECOND = 1_000_000_000;
  private static final long ROUND_TRIP_NANOS = 100_000;

  private final LoopThrottle throttle = new LoopThrottle();
  private long nowNanos;

  private static String retry(int attempt) {
    return "{\"type\":\"cas\",\"key\":1,\"from\":%d,\"to\":0,\"msg_id\":%d}"
        .formatted(attempt, attempt);
  }

  private void receiveRequest(long id, String client) {
    throttle.onReceived(new Packet(id, client, "n0", new byte[0], 0));
  }

  private long send(String dest, String body) {
    long delayNanos = throttle.delayNanos(new StdoutLine("", "n0", dest, body, "", null), nowNanos);
    nowNanos += delayNanos + ROUND_TRIP_NANOS;
    return delayNanos;
  }

  /** Sends many messages one after another, and returns whether the last was delayed. */
  private boolean isLoopDelayed(String dest, IntFunction<String> body) {
    for (int i = 0; i < 2000; i++) {
      send(dest, body.apply(i));
    }
    return send(dest, body.apply(0)) > 0;
  }

  @Test
  void retriesAreDelayedOnlyWhileTheirClientWaits() {
    assertThat(isLoopDelayed("lin-kv", LoopThrottleTest::retry)).isFalse();

    receiveRequest(1, "c1");
    assertThat(isLoopDelayed("lin-kv", LoopThrottleTest::retry)).isTrue();
    assertThat(throttle.messageOfFinishedLoop(nowNanos)).isEmpty();

    send("c1", "{}");
    assertThat(throttle.hasEndlessLoop(nowNanos + 60 * SECOND)).isFalse();
    assertThat(throttle.messageOfFinishedLoop(nowNanos)).isPresent();
  }

  @Test
  void throttleEngagesAsInTheExampleOfItsDocumentation() {
    receiveRequest(1, "c1");
    for (int attempt = 1; attempt <= 1700; attempt++) {
      assertThat(send("lin-kv", retry(attempt))).isZero();
    }
    long engagedAtNanos = nowNanos;

    assertThat(send("lin-kv", retry(1701))).isEqualTo(5_000_000);
    assertThat(throttle.hasEndlessLoop(engagedAtNanos + 10 * SECOND - 1)).isFalse();
    assertThat(throttle.hasEndlessLoop(engagedAtNanos + 10 * SECOND)).isTrue();
  }

  @Test
  void manyDifferentRequestsAreNoLoop() {
    receiveRequest(1, "c1");

    assertThat(isLoopDelayed("lin-kv", i -> "{\"type\":\"read\",\"key\":" + i + "}")).isFalse();
    assertThat(isLoopDelayed("n1", i -> "{\"type\":\"put\",\"value\":" + i + "}")).isFalse();
  }

  @Test
  void heartbeatsOfTheFastestTimerAreNoLoop() {
    receiveRequest(1, "c1");
    for (int millis = 0; millis < 2000; millis++) {
      nowNanos = millis * SECOND / 1000;
      assertThat(send("n1", "{\"type\":\"heartbeat\"}")).isZero();
    }
  }

  @Test
  void contentionIsNoLoopEvenIfOneClientStarves() {
    for (int client = 0; client < 10; client++) {
      receiveRequest(client, "c" + client);
    }
    for (int attempt = 1; attempt <= 5000; attempt++) {
      assertThat(send("lin-kv", retry(attempt))).isZero();
      if (attempt % 20 == 0) {
        send("c9", "{}");
        receiveRequest(attempt, "c9");
      }
    }
  }

  @Test
  void replyToALaterRequestDoesNotEndTheLoop() {
    receiveRequest(1, "c1");
    assertThat(isLoopDelayed("n1", i -> "{\"type\":\"forward\",\"msg_id\":" + i + "}")).isTrue();

    receiveRequest(2, "c1");
    send("c1", "{}");
    assertThat(throttle.hasEndlessLoop(nowNanos + 10 * SECOND)).isTrue();
  }
}
