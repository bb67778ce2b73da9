package dev.glomers.runtime.watchdog;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds the line of a challenge that blocks an event loop. The event loop marks the beginning and
 * the end of each event, and blocking is detected in two ways:
 *
 * <ul>
 *   <li>A {@link NonBlockingFuture} refuses to wait during an event, and {@link #endEvent} returns
 *       that bug.
 *   <li>Another thread calls {@link #sample} periodically, which finds all other waits and endless
 *       loops. The watchdog counts samples instead of reading a clock, so the time for which the
 *       whole process was suspended does not count.
 * </ul>
 */
public final class Watchdog {
  /** The time between two calls of {@link #sample}. */
  public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  /** The number of sample intervals after which an event that has not ended deserves a warning. */
  private static final int WARNING_INTERVALS = 2;

  private static final String STAGE_REMEDY =
      "Continue with thenApply or thenCompose instead, and return the resulting stage from the"
          + " handler; Stages.all gathers several stages.";

  private static final ThreadLocal<@Nullable Watchdog> OF_THREAD = new ThreadLocal<>();

  private final Thread loopThread = Thread.currentThread();

  /** The watchdog that this one has replaced on its thread, if one simulation runs in another. */
  private final @Nullable Watchdog outer = OF_THREAD.get();

  /** Counts the beginnings and ends of events, so it is odd exactly while an event is running. */
  private final AtomicLong progress = new AtomicLong();

  private final SwallowedErrors swallowedErrors = new SwallowedErrors();

  /** The first blocking call that was rejected during the current event. */
  private @Nullable NodeBug rejectedCall;

  /** The calls of {@link #countStep} during the current event. */
  private long steps;

  // Only the sampling thread accesses the following fields.
  private long sampledProgress;
  private int intervalsWithoutProgress;

  /**
   * An event that has not ended since an earlier sample.
   *
   * @param intervals the number of sample intervals for which the event has been running
   * @param waiting whether the challenge's own code is waiting, for example for a future or in
   *     {@code Thread.sleep}. Otherwise the code may be correct, and the machine merely slow.
   */
  public record Stall(int intervals, boolean waiting, NodeBug bug) {
    /** Returns true for exactly one sample of each long event. */
    public boolean deservesWarning() {
      return intervals == WARNING_INTERVALS;
    }
  }

  private Watchdog() {}

  /** Declares the calling thread to be an event loop until {@link #detach} is called. */
  public static Watchdog attach() {
    Watchdog watchdog = new Watchdog();
    OF_THREAD.set(watchdog);
    watchdog.swallowedErrors.attach();
    return watchdog;
  }

  /** Ends the effect of {@link #attach}. The same thread must call both methods. */
  public void detach() {
    OF_THREAD.set(outer);
    swallowedErrors.detach();
  }

  /** Marks the beginning of an event. Events must not be nested. */
  public void beginEvent() {
    steps = 0;
    progress.lazySet(progress.get() + 1);
  }

  /** Marks the end of an event, and returns the first blocking call that it made, if any. */
  public @Nullable NodeBug endEvent() {
    progress.lazySet(progress.get() + 1);
    NodeBug bug = rejectedCall;
    rejectedCall = null;
    return bug;
  }

  /**
   * Throws if the calling thread is handling an event, because the call would block that thread.
   */
  public static void rejectOnEventLoop(String call) {
    if (ofCurrentEvent() != null) {
      throw endEventWith(
          new NodeBug(
              NodeBug.Kind.BLOCKED,
              call
                  + NodeStack.of(new Throwable()).atUserLine()
                  + " blocks the event loop, which alone can complete that stage",
              STAGE_REMEDY));
    }
  }

  /**
   * Counts a step of the calling thread's event, and returns the number of its steps so far.
   * Returns 0 outside of an event.
   *
   * @throws NodeBug if the event has a bug already, so that a loop cannot catch the bug and go on
   */
  public static long countStep() {
    Watchdog watchdog = ofCurrentEvent();
    if (watchdog == null) {
      return 0;
    } else if (watchdog.rejectedCall != null) {
      throw watchdog.rejectedCall;
    }
    return ++watchdog.steps;
  }

  /** Does the same as {@link #endEventWith}, for an event that has computed for too long. */
  public static NodeBug endLongEvent() {
    return endEventWith(describeLongEvent(NodeStack.of(new Throwable())));
  }

  /** Makes {@link #endEvent} report a bug of the calling thread, which must throw the result. */
  public static NodeBug endEventWith(NodeBug bug) {
    Watchdog watchdog = ofCurrentEvent();
    if (watchdog != null && watchdog.rejectedCall == null) {
      watchdog.rejectedCall = bug;
    }
    return bug;
  }

  private static @Nullable Watchdog ofCurrentEvent() {
    Watchdog watchdog = OF_THREAD.get();
    return watchdog != null && isInEvent(watchdog.progress.get()) ? watchdog : null;
  }

  /** Looks at the event loop from another thread, and describes its event if that has stalled. */
  public Optional<Stall> sample() {
    long current = progress.get();
    if (current != sampledProgress || !isInEvent(current)) {
      sampledProgress = current;
      intervalsWithoutProgress = 0;
      return Optional.empty();
    }
    intervalsWithoutProgress++;
    boolean wasWaiting = isLoopWaiting();
    NodeStack stack = NodeStack.of(loopThread.getStackTrace());
    if (progress.get() != current) {
      return Optional.empty(); // The stack may belong to a later event.
    }
    boolean waiting = wasWaiting && isLoopWaiting() && stack.isDirectCallOfUserCode();
    NodeBug bug = waiting ? describeWait(stack) : describeLongEvent(stack);
    return Optional.of(new Stall(intervalsWithoutProgress, waiting, bug));
  }

  private boolean isLoopWaiting() {
    Thread.State state = loopThread.getState();
    return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
  }

  private static NodeBug describeWait(NodeStack stack) {
    return new NodeBug(
        NodeBug.Kind.BLOCKED,
        "the wait" + stack.atUserLine() + " blocks the event loop",
        STAGE_REMEDY + " To let time pass, use Scheduler.delay.");
  }

  private static NodeBug describeLongEvent(NodeStack stack) {
    return new NodeBug(
        NodeBug.Kind.BLOCKED,
        "one event has occupied the event loop for seconds, and is still running"
            + stack.atUserLine(),
        "No message arrives and no timer fires until that code returns, so a loop must not wait"
            + " for either.");
  }

  private static boolean isInEvent(long progress) {
    return progress % 2 == 1;
  }
}
