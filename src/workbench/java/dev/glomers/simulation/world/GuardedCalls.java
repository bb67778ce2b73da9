package dev.glomers.simulation.world;

import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.NodeStack;
import dev.glomers.runtime.watchdog.Watchdog;
import dev.glomers.support.concurrent.Tasks;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The methods that a user's classes call after a quick build has rewritten them. Java cannot stop a
 * thread from outside, so the user's own thread ends an event that would hang or end the tester.
 */
public final class GuardedCalls {
  /** This is processor time, so neither a busy machine nor a breakpoint counts towards it. */
  private static final Duration MAX_COMPUTING_TIME = Duration.ofSeconds(2);

  /** A future that another thread computes gets this long to complete. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private static final int STEPS_BETWEEN_CHECKS = 1024;

  /** The thread's processor time at the first check of its current event. */
  private static final ThreadLocal<Long> START_NANOS = ThreadLocal.withInitial(() -> 0L);

  private GuardedCalls() {}

  /** Runs at the beginning of each method, and in each iteration of a loop. */
  public static void step() {
    long steps = Watchdog.countStep();
    if (steps == 0 || steps % STEPS_BETWEEN_CHECKS != 0) {
      return;
    }
    Tasks.throwIfCanceled();
    long nowNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    if (steps == STEPS_BETWEEN_CHECKS) {
      START_NANOS.set(nowNanos);
    } else if (nowNanos - START_NANOS.get() > MAX_COMPUTING_TIME.toNanos()) {
      throw Watchdog.endLongEvent();
    }
  }

  /** Runs just before a method returns or throws an object. */
  public static void leaveWith(@Nullable Object result) {
    MethodExits.record(result);
  }

  /** Replaces {@link CompletableFuture#join}, which ignores interrupts. */
  public static <T> T join(CompletableFuture<T> future) {
    if (Watchdog.countStep() > 0 && !future.isDone() && !completesSoon(future)) {
      Watchdog.rejectOnEventLoop("join()");
    }
    return future.join();
  }

  /** A subclass, such as the runtime's own future, has its own rules for a wait. */
  private static boolean completesSoon(CompletableFuture<?> future) {
    return future.getClass() != CompletableFuture.class
        || Tasks.awaitEnd(future.handle((result, failure) -> true), MAX_WAIT);
  }

  /** Replaces {@link System#exit}. */
  @SuppressWarnings("DoNotCallSuggester") // Rewritten class files call this method.
  public static void exit(int status) {
    throw Watchdog.endEventWith(NodeBug.ofExit(NodeStack.of(new Throwable())));
  }

  /** Replaces {@link Runtime#exit}. */
  public static void exit(Runtime runtime, int status) {
    exit(status);
  }

  /** Replaces {@link Runtime#halt}. */
  public static void halt(Runtime runtime, int status) {
    exit(status);
  }
}
