package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.TestScheduler;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests how a Raft node detects that all of its clients are waiting for replies, in which case it
 * sends its batch early.
 */
class ActiveClientsTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final ActiveClients clients = new ActiveClients(scheduler);

  @Test
  void allWaitingIsFalseBeforeAnyClientHasSentARequest() {
    assertThat(clients.allWaiting()).isFalse();
  }

  @Test
  void allWaitingIsTrueOnceEveryClientHasARequestInFlight() {
    clients.beginRequest("c1").run();
    clients.beginRequest("c2").run();
    clients.beginRequest("c1");
    assertThat(clients.allWaiting()).isFalse();
    clients.beginRequest("c2");
    assertThat(clients.allWaiting()).isTrue();
  }

  @Test
  void allWaitingIgnoresAClientThatHasBeenIdleForSeconds() {
    clients.beginRequest("c1").run();
    clients.beginRequest("c2");
    scheduler.advance(Duration.ofSeconds(3));
    assertThat(clients.allWaiting()).isTrue();
  }
}
