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
  void uncanceledEventsAreOrderedByTimeAndThenByInsertion() {
    SplittableRandom random = new SplittableRandom(1);
    EventQueue queue = new EventQueue();
    List<ScheduledEvent> added = new ArrayList<>();
    List<ScheduledEvent> remaining = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      added.add(queue.add(random.nextInt(100), () -> {}));
      remaining.add(added.get(i));
      // This may pick an event that has already been canceled, which must be harmless.
      ScheduledEvent toCancel = added.get(random.nextInt(added.size()));
      toCancel.cancel();
      remaining.remove(toCancel);
    }
    remaining.sort(Comparator.comparingLong(ScheduledEvent::timeNanos));
    assertThat(remaining).hasSizeGreaterThan(100);
    for (ScheduledEvent next : remaining) {
      assertThat(queue.peek()).isSameAs(next);
      queue.removeFirst();
    }
    assertThat(queue.peek()).isNull();
  }
}
