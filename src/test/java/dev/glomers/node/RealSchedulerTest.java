package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.Scheduler.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RealSchedulerTest {
  /** The fake system clock. It starts just below overflow, as {@link System#nanoTime} might. */
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);

  private final RealScheduler scheduler = new RealScheduler(nanos::get);
  private final List<String> executedTasks = new ArrayList<>();

  private Timer schedule(long delayNanos, String name) {
    return scheduler.after(Duration.ofNanos(delayNanos), () -> executedTasks.add(name));
  }

  private List<String> runDueTimers() {
    for (Runnable task = scheduler.pollTimerDueBy(scheduler.nowNanos());
        task != null;
        task = scheduler.pollTimerDueBy(scheduler.nowNanos())) {
      task.run();
    }
    return executedTasks;
  }

  @Test
  void timersRunInDeadlineOrderAndTiesInSchedulingOrder() {
    schedule(20, "late");
    schedule(10, "early");
    schedule(10, "early too");
    schedule(0, "now");
    nanos.addAndGet(30);
    assertThat(runDueTimers()).containsExactly("now", "early", "early too", "late");
  }

  @Test
  void timerDoesNotRunBeforeItsDeadline() {
    schedule(10, "a");
    nanos.addAndGet(9);
    assertThat(runDueTimers()).isEmpty();
    nanos.addAndGet(1);
    assertThat(runDueTimers()).containsExactly("a");
  }

  @Test
  void waitTimeIsTheTimeUntilTheEarliestUncanceledTimer() {
    assertThat(scheduler.nanosUntilNextTimer(99)).isEqualTo(99);
    schedule(20, "a");
    Timer first = schedule(10, "b");
    nanos.addAndGet(4);
    assertThat(scheduler.nanosUntilNextTimer(99)).isEqualTo(6);
    first.cancel();
    assertThat(scheduler.nanosUntilNextTimer(99)).isEqualTo(16);
    nanos.addAndGet(20);
    assertThat(scheduler.nanosUntilNextTimer(99)).isNotPositive();
  }

  @Test
  void canceledTimerNeverRunsAndCancelingAgainIsHarmless() {
    Timer canceled = schedule(10, "canceled");
    Timer done = schedule(10, "done");
    canceled.cancel();
    nanos.addAndGet(10);
    assertThat(runDueTimers()).containsExactly("done");
    done.cancel();
    canceled.cancel();
    assertThat(scheduler.nanosUntilNextTimer(99)).isEqualTo(99);
  }

  @Test
  void timerTaskCanScheduleAnotherTimer() {
    scheduler.after(Duration.ZERO, () -> schedule(0, "second"));
    assertThat(runDueTimers()).containsExactly("second");
  }

  @Test
  void nowAdvancesCorrectlyWhenTheSystemClockOverflows() {
    Duration before = scheduler.now();
    nanos.addAndGet(7);
    assertThat(scheduler.now()).isEqualTo(before.plusNanos(7));
  }

  @Test
  void twoSchedulersDrawDifferentRandomNumbers() {
    assertThat(scheduler.random().nextLong()).isNotEqualTo(new RealScheduler().random().nextLong());
  }

  @Test
  void threadsThatShareTheGeneratorDrawDifferentNumbers() throws Exception {
    RandomGenerator shared = scheduler.random();
    CyclicBarrier start = new CyclicBarrier(2);
    Callable<long[]> draw =
        () -> {
          start.await();
          return shared.longs(1_000_000).toArray();
        };
    FutureTask<long[]> ofOtherThread = new FutureTask<>(draw);
    EventLoop.startDaemon("worker", ofOtherThread);

    long[] numbers =
        LongStream.concat(LongStream.of(draw.call()), LongStream.of(ofOtherThread.get())).toArray();

    assertThat(LongStream.of(numbers).sorted().distinct().count()).isEqualTo(numbers.length);
  }

  @Test
  void extremeDelaysNeitherOverflowNorOvertake() {
    nanos.addAndGet(10);
    schedule(0, "now");
    schedule(Long.MAX_VALUE, "never");
    schedule(Long.MIN_VALUE, "past");
    assertThat(runDueTimers()).containsExactly("now", "past");
  }

  @Test
  void cancellationHoldsAfterTheLoopHasTakenTheNextRunOfARepeatingTimer() {
    Timer repeating = scheduler.every(Duration.ofNanos(10), () -> executedTasks.add("run"));
    nanos.addAndGet(10);
    Runnable taken = scheduler.pollTimerDueBy(scheduler.nowNanos());
    repeating.cancel();
    taken.run();
    nanos.addAndGet(10);
    assertThat(runDueTimers()).isEmpty();
  }
}
