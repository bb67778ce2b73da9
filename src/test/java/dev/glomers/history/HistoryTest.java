package dev.glomers.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.workload.HandmadeHistory;
import org.junit.jupiter.api.Test;

class HistoryTest {
  record Ping() {}

  @Test
  void snapshotIgnoresLaterInvocationsAndCompletions() {
    HandmadeHistory run = new HandmadeHistory(1);
    run.succeed(0, new Ping(), "pong");
    Operation pending = run.invoke(1, new Ping());

    History snapshot = run.history().snapshot();
    run.succeed(pending, "pong");
    run.invoke(2, new Ping());

    assertThat(snapshot.operations()).extracting(Operation::hasEnded).containsExactly(true, false);
    assertThat(snapshot.eventCount()).isEqualTo(3);
  }
}
