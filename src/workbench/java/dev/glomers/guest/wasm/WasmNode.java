package dev.glomers.guest.wasm;

import dev.glomers.guest.LineSplitter;
import dev.glomers.guest.ProgramNode;
import dev.glomers.guest.Quotes;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.wasm.engine.Step;
import dev.glomers.history.Anomaly;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.World;
import dev.glomers.support.text.EscapeSequences;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.evidence.StderrExcerpt;
import dev.glomers.workload.uniqueids.UniqueIdsChecker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A node that runs as a WebAssembly guest on the virtual clock. Each incarnation is a new guest.
 *
 * <p>A guest alternates between waiting and running. The engine executes a whole step at the moment
 * when the step begins, but the step's output appears only when the step ends in virtual time. A
 * message is therefore never received before a time that its sender has read from the clock.
 */
final class WasmNode extends ProgramNode {
  /** The monotonic clock of a new guest. Some runtimes refuse to start if that clock shows 0. */
  private static final long INITIAL_MONOTONIC_NANOS = 1_000_000_000;

  /** The status with which a native process ends when it aborts. */
  private static final int ABORT_STATUS = 134;

  private final WasmCluster cluster;
  private final WasmLanguage language;
  private final int index;
  private final SplittableRandom random;
  private final WasmTiming timing;
  private final StepScheduler scheduler;
  private long wallClockOffsetNanos;

  /** The {@linkplain Step.Result#refusal refusal} that the latest step has reported. */
  private String refusal = "";

  /** The {@linkplain Step.Result#doubt doubts} that the latest step has reported. */
  private String doubt = "";

  private String sharingDoubt = "";

  /** The {@linkplain WasmLimits#doubtAboutExit doubt about the node's exit}, which ends the run. */
  private String exitDoubt = "";

  /** The latest incarnation. Before the first start, this is a placeholder that never runs. */
  private Incarnation guest;

  WasmNode(String id, World world, WasmCluster cluster, int variation) {
    super(id, world, MAELSTROM_INIT_TIMEOUT);
    this.cluster = cluster;
    language = cluster.module().language();
    index = world.nodeIds().indexOf(id);
    random = world.random().of(id, variation);
    timing = new WasmTiming(random.split(), language.limits().minSleepNanos());
    scheduler = new StepScheduler(world, timing, new Stalls(random.split()), this::beginStep);
    guest = new Incarnation(0, language);
  }

  @Override
  protected void startProgram() {
    guest = new Incarnation(nowNanos(), language);
    scheduler.onStart();
    if (world.recordsOrigins()) {
      language.limits().sourceLineObstacle().ifPresent(Observations::warnOfMissingLines);
    }
  }

  @Override
  protected void writeToStdin(Packet packet, byte[] line) {
    cluster.throttle().onReceived(packet);
    if (world.recordsOrigins()) {
      guest.observations.addInput(packet.id());
    }
    guest.addInput(line);
    if (packet.involvesClient()) {
      scheduler.onClientRequest();
    } else {
      scheduler.onInput();
    }
  }

  @Override
  protected boolean hasLenientRestarts() {
    return true;
  }

  @Override
  protected void pauseProgram() {
    // A step that becomes due during the pause waits for onResume().
  }

  @Override
  protected void onResume() {
    scheduler.onResume();
  }

  private void beginStep() {
    if (isPaused()) {
      return;
    }
    long step = cluster.allocateStepNumber();
    Step.Request request =
        new Step.Request(
            index,
            startCount(),
            timing.drawPreemptionProbability(world.faults()),
            world.faults().isInterleaving(),
            world.faults().maxPreemptionsOf(step),
            random.nextLong(),
            INITIAL_MONOTONIC_NANOS + nowNanos() - guest.startNanos,
            RUN_START_EPOCH_NANOS + nowNanos() + wallClockOffsetNanos,
            world.recordsOrigins() ? Step.Mode.RUN_OBSERVED : Step.Mode.RUN,
            guest.takeInput());
    Step.Result result = cluster.step(request);
    // The watchdog may have ended the engine, so no other node may take a step before this check.
    WasmLimits.checkStep(id(), result, language);
    refusal = result.refusal();
    doubt = result.doubt();
    sharingDoubt = result.sharingDoubt();
    guest.isInstantiated = !result.hasEnded();
    guest.observations.addReport(result.observations());
    if (request.stdin().length == 0 && result.stdout().length == 0) {
      world.trace().wokeIdle(nowNanos(), id());
    }
    announceOutput(result.stdout());
    scheduler.scheduleEndOfStep(result, () -> endStep(request, result, step));
  }

  private void endStep(Step.Request request, Step.Result result, long step) {
    guest.stderr.add(result.stderr(), result.stderr().length, this::onStderrLine);
    if (result.hasEnded()) {
      guest.stderr.finish(this::onStderrLine);
      StderrExcerpt excerpt = guest.stderrBuffer.explainExit();
      exitDoubt = WasmLimits.doubtAboutExit(result, excerpt, language.limits(), guest.observations);
      WasmLimits.checkExit(id(), result, excerpt, language.limits());
    }
    if (world.recordsOrigins() && result.preemptionCount() > 0) {
      TimeSlice.findPreemptions(nowNanos(), id(), step, guest.observations.timeSlices())
          .forEach(world.trace()::preempted);
    }
    guest.stdout.add(result.stdout(), result.stdout().length, this::onStdoutLine);
    if (result.preemptionCount() > 0) {
      Fault fault = request.interleaves() ? Fault.INTERLEAVING : Fault.PREEMPTION;
      world.faults().countEffect(fault.id() + ": preempted", result.preemptionCount());
    }
    switch (result.outcome()) {
      case EXITED -> reportExit(result.exitStatus());
      case TRAPPED -> reportExit(ABORT_STATUS);
      default -> scheduler.scheduleNextStep(result, guest.hasInput());
    }
  }

  private void onStdoutLine(LineSplitter.Line written) {
    StdoutLine line = StdoutLine.of(written);
    cluster.countMessage(line, nowNanos());
    Optional<Origin> origin = guest.observations.takeOriginOf(line);
    long delayNanos = cluster.throttle().delayNanos(line, nowNanos());
    if (delayNanos == 0) {
      emit(line, origin);
      return;
    }
    int incarnation = startCount();
    world
        .clock()
        .after(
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

  private void onStderrLine(LineSplitter.Line line) {
    String text = EscapeSequences.removeFrom(line.text());
    guest.stderrBuffer.add(text);
    guest.errors.accept(text).ifPresent(this::traceError);
    world.trace().logged(nowNanos(), id(), World.labelLine(id(), text));
  }

  private void reportExit(int status) {
    List<SourceLine> ofPanic = guest.stderrBuffer.linesOfPanic();
    List<SourceLine> lines = ofPanic.isEmpty() ? guest.observations.linesOfExit() : ofPanic;
    abortRun(
        new ProtocolViolation.Exited(
            id(), status, guest.stderrBuffer.explainExit(), lines, /* missedProjectFile= */ false));
  }

  @Override
  protected void requestThreadDump() {
    if (world.recordsOrigins() && isAlive() && !isPaused() && guest.isInstantiated) {
      Step.Result result = cluster.step(Step.Request.dumpThreads(index, startCount()));
      guest.observations.addReport(result.observations());
      guest
          .observations
          .threadDump()
          .ifPresent(dump -> world.trace().dumpedThreads(nowNanos(), id(), dump));
    }
  }

  @Override
  public Optional<String> doubtAbout(Anomaly failure) {
    // A call that fails alike on all nodes explains no wrong data. Nodes that cannot tell each
    // other apart may return wrong data, but neither crash nor lose a value for that reason.
    Gravity gravity = AnomalyKinds.gravityOf(failure);
    return Stream.of(
            exitDoubt,
            gravity.isAboutData() ? "" : doubt,
            gravity == Gravity.WRONG_DATA ? sharingDoubt : "",
            UniqueIdsChecker.DUPLICATE.matches(failure) ? language.limits().doubt() : "")
        .filter(reason -> !reason.isEmpty())
        .findFirst()
        .map(reason -> id() + " " + Quotes.abbreviate(reason));
  }

  @Override
  public void requireFairRun(List<Anomaly> anomalies, boolean isProbe) {
    WasmLimits.checkRefusal(id(), refusal);
    // A probe has no failure that a native build could confirm, so that build has to repeat it.
    Optional<String> reason = anomalies.stream().findFirst().flatMap(this::doubtAbout);
    if (isProbe && (!ready || !exitDoubt.isEmpty()) && reason.isPresent()) {
      throw WasmLimits.limit(reason.get());
    }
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
  protected void onKill() {
    scheduler.cancel();
  }

  @Override
  protected void awaitEnd() {
    cluster.releaseEngine();
  }
}
