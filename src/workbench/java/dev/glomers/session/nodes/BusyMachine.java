package dev.glomers.session.nodes;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.Run;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.transaction.Cycle;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Decides whether a lack of processors, and not the nodes, may have caused the failure of a real
 * run. A process that waits for a processor can only be late, so wrong data is never excused.
 *
 * <p>If the run had the tester to itself, only other programs can be to blame:
 *
 * <pre>
 * the run failed because of   and is excused if
 * a missing init_ok           other programs starve the machine, or they compete for its cores
 *   or topology_ok            while the node was still computing or the tester ran late
 * a latency over its limit    the tester ran late too
 * requests that timed out     other programs starve the machine, and such requests succeeded too
 * </pre>
 *
 * @param load the mean number of processes that are running or waiting for a processor
 * @param shareOfCore measures how much of a core a thread gets now that the run's nodes have ended.
 *     The load cannot tell, because nodes that flood each other raise it themselves.
 */
public record BusyMachine(double load, int cores, DoubleSupplier shareOfCore) {
  private static final Duration SAMPLE_TIME = Duration.ofMillis(300);

  /** On a starved machine, a busy thread gets less than this share of one core. */
  private static final double STARVED_SHARE = 0.2;

  /** If other programs compete for every core, a busy thread gets less than this share of one. */
  private static final double CONTESTED_SHARE = 0.7;

  /** Returns whether a run has an anomaly that late nodes can have, however correct they are. */
  public static boolean couldCause(Run run) {
    if (run.valid() || hasWrongData(run)) {
      return false;
    }
    Anomaly gravest = run.gravestAnomaly();
    if (gravest.evidence() instanceof ProtocolViolation.InitTimedOut || isTimeoutOfSetUp(gravest)) {
      return true;
    }

    // Many correct nodes have the weakness that they let requests time out under faults.
    return mayFollowFromTimeouts(gravest)
        && (ranLate(run) || (!gravest.isWeakness() && hasTimeouts(run)));
  }

  /**
   * Returns whether the replies of a run break a rule in a way that no delay can explain. Such an
   * anomaly need not be the gravest one, because timeouts rank before it.
   */
  public static boolean hasWrongData(Run run) {
    return run.anomalies().stream()
        .anyMatch(anomaly -> !anomaly.isWeakness() && isWrongDespiteAnyDelay(anomaly, run));
  }

  /** Returns whether an anomaly of a run is wrong data that nodes cannot have by being late. */
  public static boolean isWrongDespiteAnyDelay(Anomaly anomaly, Run run) {
    AnomalyKind kind = AnomalyKinds.named(anomaly.kind());
    // The final reads add edges to a cycle, on the assumption that the nodes have converged.
    boolean mayAssumeConvergence =
        anomaly.evidence() instanceof Cycle && run.endedEarlyAt().isEmpty();
    return kind.gravity() == Gravity.WRONG_DATA
        && kind.certainty() == Certainty.AT_ONCE
        && !mayAssumeConvergence;
  }

  /**
   * Returns why a run that has just ended allows no verdict, if other programs may have made its
   * nodes miss a deadline.
   *
   * @param limits the performance limits that apply to the run
   */
  public static Optional<String> blame(Run run, Figures limits) {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    int cores = Runtime.getRuntime().availableProcessors();
    return load > cores
        ? new BusyMachine(load, cores, BusyMachine::measureShareOfCore).excuse(run, limits)
        : Optional.empty();
  }

  /** Computes for a moment, and returns the fraction of that time in which this thread ran. */
  private static double measureShareOfCore() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    if (!threads.isCurrentThreadCpuTimeSupported()) {
      return 1;
    }
    long cpuNanosBefore = threads.getCurrentThreadCpuTime();
    long startNanos = System.nanoTime();
    long elapsedNanos = 0;
    while (elapsedNanos < SAMPLE_TIME.toNanos()) {
      elapsedNanos = System.nanoTime() - startNanos;
    }
    return (double) (threads.getCurrentThreadCpuTime() - cpuNanosBefore) / elapsedNanos;
  }

  /**
   * Returns the reason why a run has no verdict, or empty if its verdict stands.
   *
   * @param run a run that still has its history
   * @param limits the performance limits that apply to the run
   */
  Optional<String> excuse(Run run, Figures limits) {
    return findMissedDeadline(run, limits)
        .map(
            symptom ->
                ("%s. This machine is busy, with a load of %.0f on %d cores, so try again when it"
                        + " is quieter")
                    .formatted(symptom, load, cores));
  }

  private Optional<String> findMissedDeadline(Run run, Figures limits) {
    Run failures = run.without(Anomaly::isWeakness);
    if (hasWrongData(run) || failures.anomalies().stream().anyMatch(BusyMachine::isWrongLine)) {
      return Optional.empty();
    }
    if (failures.valid()) {
      return ranLate(run) ? findExcessLatency(run, limits) : Optional.empty();
    }
    Anomaly gravest = failures.gravestAnomaly();
    return mayBeLate(gravest, run) ? Optional.of(gravest.evidence().summary()) : Optional.empty();
  }

  /**
   * Returns whether a node was silenced for a line that is wrong however fast the machine is, such
   * as a second reply, or a reply to a redelivered request. The later timeouts follow from that.
   */
  private static boolean isWrongLine(Anomaly anomaly) {
    return anomaly.evidence() instanceof ProtocolViolation.Silenced silenced
        && !(silenced.violation() instanceof ProtocolViolation.LateReply);
  }

  private boolean mayBeLate(Anomaly gravest, Run run) {
    if (gravest.evidence() instanceof ProtocolViolation.InitTimedOut timeout) {
      // An idle node whose reply lacks only its newline has had enough time.
      return timeout.isComputing()
          ? shareOfCore.getAsDouble() < CONTESTED_SHARE
          : timeout.unterminatedLine().isEmpty() && mayHaveDelayedStart(run);
    } else if (isTimeoutOfSetUp(gravest)) {
      return mayHaveDelayedStart(run);
    }
    return mayFollowFromTimeouts(gravest)
        && hasOccasionalTimeouts(run)
        && shareOfCore.getAsDouble() < STARVED_SHARE;
  }

  /** A node that waits for a processor uses so little processor time that it seems to be idle. */
  private boolean mayHaveDelayedStart(Run run) {
    return shareOfCore.getAsDouble() < (ranLate(run) ? CONTESTED_SHARE : STARVED_SHARE);
  }

  private static boolean isTimeoutOfSetUp(Anomaly anomaly) {
    return anomaly.evidence() instanceof ProtocolViolation.SetUpFailed setUp
        && setUp.failure() instanceof RpcException error
        && error.is(ErrorCode.TIMEOUT);
  }

  private static boolean mayFollowFromTimeouts(Anomaly anomaly) {
    Gravity gravity = AnomalyKinds.gravityOf(anomaly);
    return gravity == Gravity.FAILED_OPERATION || gravity == Gravity.MISSING_DATA;
  }

  private static boolean hasTimeouts(Run run) {
    return run.history().orElseThrow().operations().stream()
        .anyMatch(each -> each.failedWith(ErrorCode.TIMEOUT));
  }

  /** Returns whether a request timed out although another request of its type succeeded. */
  private static boolean hasOccasionalTimeouts(Run run) {
    List<Operation> operations = run.history().orElseThrow().operations();
    List<Class<?>> answeredTypes =
        operations.stream()
            .filter(Operation::isOk)
            .<Class<?>>map(BusyMachine::typeOf)
            .distinct()
            .toList();
    return operations.stream()
        .anyMatch(
            each -> each.failedWith(ErrorCode.TIMEOUT) && answeredTypes.contains(typeOf(each)));
  }

  private static Class<?> typeOf(Operation operation) {
    return operation.request().getClass();
  }

  /** A slow machine does not explain too many messages. */
  private static Optional<String> findExcessLatency(Run run, Figures limits) {
    Figures measured = run.measured();
    boolean hasTooManyMessages =
        measured.find(Figure.MSGS_PER_OP).orElse(0.0)
            >= limits.find(Figure.MSGS_PER_OP).orElse(Double.POSITIVE_INFINITY);
    List<String> exceeded = measured.overLimit(limits);
    return hasTooManyMessages || exceeded.isEmpty()
        ? Optional.empty()
        : Optional.of("the run exceeded a limit (%s)".formatted(String.join("; ", exceeded)));
  }

  /** Returns whether the tester itself had to wait for a processor. */
  private static boolean ranLate(Run run) {
    return run.skippedChecks().stream().anyMatch(SkippedCheck.MachineOverloaded.class::isInstance);
  }
}
