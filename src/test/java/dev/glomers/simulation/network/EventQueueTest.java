package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EventQueueTest {
  @Test
  void whatIsNotCancelledComesByTimeAndThenByAge() {
    SplittableRandom random = new SplittableRandom(1);
    EventQueue queue = new EventQueue();
    List<ScheduledEvent> all = new ArrayList<>();
    List<ScheduledEvent> left = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      all.add(queue.add(random.nextInt(100), () -> {}));
      left.add(all.get(i));
      ScheduledEvent perhapsAgain = all.get(random.nextInt(all.size()));
      perhapsAgain.cancel();
      left.remove(perhapsAgain);
    }
    left.sort(Comparator.comparingLong(event -> event.timeNanos));
    assertThat(left).hasSizeGreaterThan(100);
    for (ScheduledEvent next : left) {
      assertThat(queue.first()).isSameAs(next);
      next.cancel();
    }
    assertThat(queue.first()).isNull();
  }
}
