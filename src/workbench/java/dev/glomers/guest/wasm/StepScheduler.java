package dev.glomers.guest.wasm;

import dev.glomers.guest.wasm.engine.Step;
import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.simulation.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the steps of one {@link WasmNode} begin and end, as an operating system's scheduler
 * would. A waiting guest is woken by input or by its timeout, whichever comes first.
 */
final class StepScheduler {
  private static final long NEVER = Long.MAX_VALUE;

  private final World world;
  private final WasmTiming timing;
  private final Stalls stalls;

  /** Begins a step and calls {@link #scheduleEndOfStep}, or does nothing if the node is paused. */
  private final Runnable beginStep;

  /** Whether input wakes the guest. This is false during a step. */
  private boolean waitsForInput;

  /** The time at which the next step is due. It lies in the past if a pause delays that step. */
  private long wakeNanos = NEVER;

  /** The beginning of the next step, or the end of the current one. */
  private @Nullable ScheduledEvent nextEvent;

  StepScheduler(World world, WasmTiming timing, Stalls stalls, Runnable beginStep) {
    this.world = world;
    this.timing = timing;
    this.stalls = stalls;
    this.beginStep = beginStep;
  }

  /** Schedules the first step of a new incarnation. */
  void onStart() {
    waitsForInput = false;
    wakeNanos = NEVER;
    wakeWithin(timing.drawStartDelayNanos());
  }

  /** While handlers are interleaved, a client's request waits so that other input can join it. */
  void onClientRequest() {
    if (waitsForInput && world.faults().isInterleaving()) {
      wakeWithin(WasmTiming.MAX_BATCH_DELAY_NANOS);
    } else {
      onInput();
    }
  }

  void onInput() {
    if (waitsForInput) {
      waitsForInput = false;
      long stalledNanos = stalls.advanceTo(world.nowNanos());
      boolean preempts = world.faults().isPreempting() || world.faults().isInterleaving();
      wakeWithin(stalledNanos + timing.drawInputDelayNanos(preempts));
    }
  }

  /** Schedules the step that became due during a pause, if there is one. */
  void onResume() {
    if (wakeNanos <= world.nowNanos()) {
      wakeNanos = NEVER;
      wakeWithin(timing.drawInputDelayNanos(/* preempts= */ false));
    }
  }

  /** Lets the virtual time of a step pass, during which nothing wakes the guest. */
  void scheduleEndOfStep(Step.Result step, Runnable endStep) {
    waitsForInput = false;
    wakeNanos = NEVER;
    nextEvent = world.clock().after(WasmTiming.stepNanos(step.elapsedNanos()), endStep);
  }

  /**
   * Waits for what the guest has asked for at the end of its previous step.
   *
   * @param hasInput whether input has arrived that the guest has not been given yet
   */
  void scheduleNextStep(Step.Result previous, boolean hasInput) {
    waitsForInput = previous.outcome() != Step.Outcome.SLEEPS;
    if (hasInput) {
      onInput();
    }
    if (previous.timeoutNanos() != Step.NO_TIMEOUT) {
      wakeWithin(timing.drawSleepNanos(previous.timeoutNanos()));
    }
  }

  /** Moves the next step forward, unless it is already due at least as early. */
  private void wakeWithin(long delayNanos) {
    long timeNanos = world.nowNanos() + delayNanos;
    if (timeNanos < wakeNanos) {
      wakeNanos = timeNanos;
      cancel();
      nextEvent = world.clock().at(timeNanos, beginStep);
    }
  }

  /** Cancels the next step, or the end of the current one with all its output. */
  void cancel() {
    if (nextEvent != null) {
      nextEvent.cancel();
      nextEvent = null;
    }
  }
}
