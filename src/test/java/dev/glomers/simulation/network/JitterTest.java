package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JitterTest {
  private static final long MAX_NANOS = 1_000_000;

  @Test
  void messagesOfOneSenderLeaveInOrderAndWithinTheBound() {
    Jitter jitter = new Jitter(MAX_NANOS, new RandomStreams(1));
    List<Long> departures = new ArrayList<>();

    for (int message = 0; message < 1000; message++) {
      long nowNanos = message / 3 * MAX_NANOS / 4;
      long departureNanos = jitter.drawDepartureNanos("n0", nowNanos);
      assertThat(departureNanos - nowNanos).isBetween(1L, MAX_NANOS);
      departures.add(departureNanos);
    }

    assertThat(departures).isSorted();
  }

  @Test
  void messageKeepsItsDelayIfAnEarlierMessageIsRemoved() {
    Jitter whole = new Jitter(MAX_NANOS, new RandomStreams(1));
    whole.drawDepartureNanos("n0", 0);

    assertThat(whole.drawDepartureNanos("n0", 5 * MAX_NANOS))
        .isEqualTo(
            new Jitter(MAX_NANOS, new RandomStreams(1)).drawDepartureNanos("n0", 5 * MAX_NANOS));
  }
}
