package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.TestScheduler;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ActiveClientsTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final ActiveClients clients = new ActiveClients(scheduler);

  @Test
  void aNodeThatKnowsNoClientKeepsBatching() {
    assertThat(clients.allWaiting()).isFalse();
  }

  @Test
  void aBatchIsCompleteOnceEveryAnsweredClientHasAskedAgain() {
    clients.beginRequest("c1").run();
    clients.beginRequest("c2").run();
    clients.beginRequest("c1");
    assertThat(clients.allWaiting()).isFalse();
    clients.beginRequest("c2");
    assertThat(clients.allWaiting()).isTrue();
  }

  @Test
  void anIdleClientIsNotWaitedFor() {
    clients.beginRequest("c1").run();
    clients.beginRequest("c2");
    scheduler.advance(Duration.ofSeconds(3));
    assertThat(clients.allWaiting()).isTrue();
  }
}
