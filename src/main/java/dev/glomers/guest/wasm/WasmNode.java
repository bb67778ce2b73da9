package dev.glomers.guest.wasm;

import dev.glomers.guest.LineSplitter;
import dev.glomers.guest.ProgramNode;
import dev.glomers.guest.StderrBuffer;
import dev.glomers.guest.StderrErrors;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.guest.wasm.Step.Outcome;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.evidence.SourceLine;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.World;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs as a WebAssembly guest on the virtual clock. Each incarnation is a new guest.
 *
 * <p>A guest alternates between waiting and running. The engine executes a whole step at the moment
 * when the step begins, but the step's output appears only when the step ends in virtual time. A
 * message is therefore never received before a time that its sender has read from the clock.
 */
final class WasmNode extends ProgramNode {
  private static final long NEVER = Long.MAX_VALUE;

  /** The monotonic clock of a new guest. Go refuses to start if that clock shows 0. */
  private static final long INITIAL_MONOTONIC_NANOS = 1_000_000_000;

  /** The status with which a native process ends when it aborts, as Rust does after a panic. */
  private static final int ABORT_STATUS = 134;

  private final WasmCluster cluster;
  private final int index;
  private final SplittableRandom random;
  private final WasmTiming timing;
  private final Stalls stalls;
  private long wallClockOffsetNanos;

  /** The {@linkplain Step.Result#refusal refusal} that the latest step has reported. */
  private String refusal = "";

  /** The latest incarnation. Before the first start, this is a placeholder that never runs. */
  private Guest guest = new Guest(0, GoSourceTree.UNKNOWN);

  WasmNode(String id, World world, WasmCluster cluster, int variation) {
    super(id, world, ProcessPlatform.INIT_TIMEOUT);
    this.cluster = cluster;
    index = world.nodeIds().indexOf(id);
    random = world.random().of(id, variation);
    timing = new WasmTiming(random.split());
    stalls = new Stalls(random.split());
  }

  /** The state of one incarnation. */
  private static final class Guest {
    final long startNanos;
    final Queue<byte[]> newInput = new ArrayDeque<>();
    final LineSplitter stdout = new LineSplitter();
    final LineSplitter stderr = new LineSplitter();
    final StderrBuffer stderrBuffer;
    final Observations observations;
    final StderrErrors errors = new StderrErrors();

    /** Whether the guest has been given its first line, which is {@code init}. */
    boolean hasReceivedInit;

    /** Whether the engine has an instance for this guest, and that instance has not ended. */
    boolean isInstantiated;

    /** Whether input wakes the guest. This is false during a step. */
    boolean waitsForInput;

    /** The time at which the next step is due. */
    long wakeNanos = NEVER;

    /** The beginning of the next step, or the end of the current one. */
    @Nullable ScheduledEvent nextEvent;

    Guest(long startNanos, GoSourceTree sources) {
      this.startNanos = startNanos;
      stderrBuffer = new StderrBuffer(sources);
      observations = new Observations(sources);
    }

    /**
     * Removes and returns the input for a step. The line with {@code init} comes alone. Otherwise
     * Go might run the handler of a peer's message before the node knows its own ID.
     */
    byte[] takeInput() {
      ByteArrayOutputStream input = new ByteArrayOutputStream();
      int maxLines = hasReceivedInit ? Integer.MAX_VALUE : 1;
      for (int count = 0; count < maxLines && !newInput.isEmpty(); count++) {
        input.writeBytes(newInput.remove());
        hasReceivedInit = true;
      }
      return input.toByteArray();
    }

    void cancelNextEvent() {
      if (nextEvent != null) {
        nextEvent.cancel();
      }
    }
  }

  @Override
  protected void startProgram() {
    guest = new Guest(nowNanos(), cluster.module().sources());
    wakeNoLaterThan(nowNanos() + timing.drawStartDelayNanos());
  }

  @Override
  protected void writeToStdin(Packet packet, byte[] line) {
    cluster.throttle().onReceived(packet);
    if (world.recordsOrigins()) {
      guest.observations.addInput(packet.id());
    }
    guest.newInput.add(line);
    wakeForInput();
  }

  private void wakeForInput() {
    if (guest.waitsForInput && !guest.newInput.isEmpty()) {
      guest.waitsForInput = false;
      long stalledNanos = stalls.advanceTo(nowNanos());
      long delayNanos = timing.drawInputDelayNanos(world.faults().isPreempting());
      wakeNoLaterThan(nowNanos() + stalledNanos + delayNanos);
    }
  }

  private void wakeNoLaterThan(long timeNanos) {
    if (timeNanos < guest.wakeNanos) {
      guest.wakeNanos = timeNanos;
      guest.cancelNextEvent();
      guest.nextEvent = world.clock.at(timeNanos, this::beginStep);
    }
  }

  @Override
  protected void suspendProgram() {
    // A step that becomes due during the pause waits for proceed().
  }

  @Override
  protected void proceed() {
    if (guest.wakeNanos <= nowNanos()) {
      guest.wakeNanos = NEVER;
      wakeNoLaterThan(nowNanos() + timing.drawInputDelayNanos(/* preempts= */ false));
    }
  }

  private void beginStep() {
    if (isPaused()) {
      return;
    }
    guest.waitsForInput = false;
    guest.wakeNanos = NEVER;
    Step.Request request =
        new Step.Request(
            index,
            startCount(),
            world.faults().isPreempting() ? timing.drawPreemptionProbability() : 0,
            random.nextLong(),
            INITIAL_MONOTONIC_NANOS + nowNanos() - guest.startNanos,
            RUN_START_EPOCH_NANOS + nowNanos() + wallClockOffsetNanos,
            world.recordsOrigins() ? Step.Mode.RUN_OBSERVED : Step.Mode.RUN,
            guest.takeInput());
    Step.Result result = cluster.step(request);
    // The watchdog may have ended the engine, so no other node may take a step before this check.
    WasmLimits.checkStep(id(), result, cluster.module());
    refusal = result.refusal();
    guest.isInstantiated = !result.hasEnded();
    guest.observations.addReport(result.observations());
    guest.nextEvent =
        world.clock.after(WasmTiming.stepNanos(result.elapsedNanos()), () -> endStep(result));
  }

  private void endStep(Step.Result result) {
    guest.stderr.add(result.stderr(), result.stderr().length, this::onStderrLine);
    if (result.hasEnded()) {
      guest.stderr.finish(this::onStderrLine);
      WasmLimits.checkExit(id(), result, guest.stderrBuffer.explainExit());
    }
    guest.stdout.add(result.stdout(), result.stdout().length, this::onStdoutLine);
    if (result.preemptionCount() > 0) {
      world.faults().countEffect(Fault.PREEMPTION.id() + ": preempted", result.preemptionCount());
    }
    switch (result.outcome()) {
      case EXITED -> reportExit((int) result.value());
      case TRAPPED -> reportExit(ABORT_STATUS);
      default -> scheduleNextStep(result);
    }
  }

  private void scheduleNextStep(Step.Result previous) {
    guest.waitsForInput = previous.outcome() != Outcome.SLEEPS;
    wakeForInput();
    if (previous.value() != Step.NO_TIMEOUT) {
      wakeNoLaterThan(nowNanos() + timing.drawSleepNanos(previous.value()));
    }
  }

  private void onStdoutLine(String text) {
    StdoutLine line = guest.stdout.parse(text);
    cluster.countMessage(line, nowNanos());
    Optional<Origin> origin = guest.observations.takeOriginOf(line);
    long delayNanos = cluster.throttle().delayNanos(line, nowNanos());
    if (delayNanos == 0) {
      emit(line, origin);
      return;
    }
    int incarnation = startCount();
    world.clock.after(
        delayNanos,
        () -> {
          if (isAlive() && incarnation == startCount()) {
            emit(line, origin);
          }
        });
    if (cluster.throttle().hasEndlessLoop(nowNanos())) {
      world.reportEndlessLoop();
    }
  }

  private void emit(StdoutLine line, Optional<Origin> origin) {
    origin.ifPresent(known -> world.trace().writes(nowNanos(), id(), known));
    handleStdoutLine(line);
  }

  private void onStderrLine(String line) {
    guest.stderrBuffer.add(line);
    guest.errors.accept(line).ifPresent(this::traceError);
    world.trace().logged(nowNanos(), id(), id() + ": " + line);
  }

  private void reportExit(int status) {
    List<SourceLine> ofPanic = guest.stderrBuffer.linesOfPanic();
    List<SourceLine> lines = ofPanic.isEmpty() ? guest.observations.linesOfExit() : ofPanic;
    abortRun(new ProtocolViolation.Exited(id(), status, guest.stderrBuffer.explainExit(), lines));
  }

  @Override
  protected void requestThreadDump() {
    if (world.recordsOrigins() && isAlive() && !isPaused() && guest.isInstantiated) {
      Step.Result result = cluster.step(Step.Request.dumpGoroutines(index, startCount()));
      guest.observations.addReport(result.observations());
      guest
          .observations
          .threadDump()
          .ifPresent(dump -> world.trace().dumpedThreads(nowNanos(), id(), dump));
    }
  }

  @Override
  public void requireFairRun(String workload, List<Anomaly> anomalies) {
    WasmLimits.checkRefusal(id(), refusal, anomalies.get(0));
    WasmLimits.checkProcessIds(workload, anomalies, cluster.module());
    cluster
        .throttle()
        .messageOfFinishedLoop(nowNanos())
        .ifPresent(message -> WasmLimits.checkThrottledLoop(message, anomalies));
  }

  @Override
  public void setClockOffset(Duration offset) {
    wallClockOffsetNanos = offset.toNanos();
  }

  @Override
  protected String unterminatedLine() {
    return guest.stdout.unterminatedLine();
  }

  @Override
  protected List<String> lastStderrLines() {
    return guest.stderrBuffer.lastLines();
  }

  /** The engine discards the guest when the node's next incarnation or run takes its first step. */
  @Override
  protected void end() {
    guest.cancelNextEvent();
  }

  @Override
  protected void awaitEnd() {
    cluster.releaseEngine();
  }
}
