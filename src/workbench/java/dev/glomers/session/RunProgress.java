package dev.glomers.session;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Heal;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how far a run has come, from the phases that its trace reports. Another thread may ask
 * for the {@link #position}.
 */
public final class RunProgress implements Trace {
  /** The time that is planned for the final operations, whose duration depends on the nodes. */
  private static final long FINAL_SECONDS = 2;

  private final OfficialTest test;

  /** The real clock, or null if the run has a virtual clock, which only its events reveal. */
  private final @Nullable LongSupplier nanoTime;

  private volatile Phase phase;
  private volatile boolean expectsRecovery;

  /** The time of the latest message or phase, on the run's own clock. */
  private volatile long latestEventNanos;

  /** The seconds that have passed of the planned seconds, and the name of the current phase. */
  record Position(long seconds, long plannedSeconds, String phase) {}

  /** A phase that covers a range of the planned seconds, and that began at {@code startNanos}. */
  private record Phase(String name, long fromSecond, long toSecond, long startNanos) {}

  /**
   * Creates the progress of a run that is about to start its nodes.
   *
   * @param nanoTime the source of the real time, or null for a simulated run
   */
  public RunProgress(OfficialTest test, @Nullable LongSupplier nanoTime) {
    this.test = test;
    this.nanoTime = nanoTime;
    phase = new Phase("starting nodes", 0, 0, nowNanos());
    expectsRecovery = !Workloads.of(test).has(Trait.NO_SHARED_STATE);
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    latestEventNanos = timeNanos;
    if (!expectsRecovery && !packet.involvesClient()) {
      expectsRecovery = true;
    }
  }

  @Override
  public void phase(long timeNanos, String name) {
    latestEventNanos = timeNanos;
    long nowNanos = nowNanos();
    long recoveryEnd = test.timeLimit() + recoverySeconds();
    phase =
        switch (name) {
          case Trace.MAIN_PHASE -> new Phase("main phase", 0, test.timeLimit(), nowNanos);
          case Trace.RECOVERY_PHASE ->
              new Phase("recovery", test.timeLimit(), recoveryEnd, nowNanos);
          // The last planned second stays open, so that a full bar never keeps the user waiting.
          default -> new Phase("final operations", recoveryEnd, plannedSeconds() - 1, nowNanos);
        };
  }

  Position position() {
    Phase current = phase;
    long secondsInPhase =
        TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nowNanos() - current.startNanos));
    long seconds = Math.min(current.fromSecond + secondsInPhase, current.toSecond);
    return new Position(seconds, plannedSeconds(), current.name);
  }

  /** Returns the position in the form in which the user sees it. */
  public Progress.Position describe() {
    Position current = position();
    String text =
        "%s, %d of %d %s"
            .formatted(
                current.phase,
                current.seconds,
                current.plannedSeconds,
                nanoTime == null ? "simulated s" : "s");
    return Progress.Position.of(text, current.seconds, current.plannedSeconds);
  }

  private long nowNanos() {
    return nanoTime == null ? latestEventNanos : nanoTime.getAsLong();
  }

  private long plannedSeconds() {
    return test.timeLimit() + recoverySeconds() + FINAL_SECONDS;
  }

  private long recoverySeconds() {
    boolean recovers = expectsRecovery && Heal.of(test) != Heal.NONE;
    return recovers ? Math.round(test.get(TestOption.RECOVERY)) : 0;
  }
}
