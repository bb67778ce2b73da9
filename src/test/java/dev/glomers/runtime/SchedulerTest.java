package dev.glomers.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the repeating timers of {@link Scheduler#every}. */
class SchedulerTest {
  private static final Duration INTERVAL = Duration.ofMillis(10);

  private final TestScheduler scheduler = new TestScheduler();
  private final List<Long> runTimesMillis = new ArrayList<>();

  private void recordRun() {
    runTimesMillis.add(scheduler.now().toMillis());
  }

  @Test
  void repeatingTaskFirstRunsAfterOneInterval() {
    scheduler.every(INTERVAL, this::recordRun);
    scheduler.advance(Duration.ofMillis(35));
    assertThat(runTimesMillis).containsExactly(10L, 20L, 30L);
  }

  @Test
  void repeatingTaskCanCancelItself() {
    Scheduler.Timer[] timer = new Scheduler.Timer[1];
    timer[0] =
        scheduler.every(
            INTERVAL,
            () -> {
              recordRun();
              timer[0].cancel();
            });
    scheduler.advance(Duration.ofMillis(35));
    assertThat(runTimesMillis).containsExactly(10L);
    assertThat(scheduler.pendingTaskCount()).isZero();
  }

  @Test
  void repeatingTaskRunsAgainAfterItThrows() {
    scheduler.every(
        INTERVAL,
        () -> {
          recordRun();
          throw new IllegalStateException("bug");
        });
    for (int i = 0; i < 2; i++) {
      assertThatIllegalStateException().isThrownBy(() -> scheduler.advance(INTERVAL));
    }
    assertThat(runTimesMillis).containsExactly(10L, 20L);
  }

  @Test
  void everyRejectsAZeroInterval() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> scheduler.every(Duration.ZERO, this::recordRun));
  }
}
