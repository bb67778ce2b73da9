package dev.glomers.simulation.client;

import dev.glomers.history.History;
import dev.glomers.history.JepsenForm;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.history.Operation.Phase;
import dev.glomers.history.Outcome;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.ClientConnection;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.WorkloadType;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The simulated clients of a run, which send the workload's operations to the nodes and record them
 * in the history. They behave like Jepsen's worker threads, and go through three phases:
 *
 * <ol>
 *   <li><b>Main phase.</b> Operations are due at random intervals, uniform between 0 and 2 / rate
 *       seconds. Each goes to the next idle thread. If all threads are busy, the schedule waits.
 *   <li><b>Final operations.</b> After the faults have ended, each thread runs the workload's final
 *       operations, such as a last read, one after another.
 *   <li><b>Probes.</b> Each thread runs further operations that Maelstrom would not send. They
 *       check that the nodes can serve every type of operation again. If their {@linkplain
 *       ProbeBacklog backlog} explains a timeout, the thread retries alone once that backlog has
 *       drained.
 * </ol>
 */
public final class Clients {
  /**
   * How often a thread retries a final operation that its node answers with an error. After the
   * errors 11 and 30, it backs off exponentially, so that these retries take about 5 s in total.
   */
  private static final int MAX_RETRIES = 8;

  private static final long INITIAL_BACKOFF_NANOS = 20_000_000;

  /** The process number of the first manual operation. The threads never reach this number. */
  private static final int FIRST_MANUAL_PROCESS = 1_000_000_000;

  private final World world;
  private final Servers servers;
  private final Clock clock;
  private final WorkloadType type;
  private final Workload workload;
  private final int threadCount;
  private final boolean opensNewClients;
  private final History history = new History();
  private final List<WorkerThread> threads = new ArrayList<>();

  /** The numbers of the threads that can start an operation. */
  private final BitSet idleThreads = new BitSet();

  /**
   * The threads whose final operation or probe has failed, perhaps in a race. Each continues once
   * all other threads are idle, because no other operation can then be the cause of a failure.
   */
  private final Queue<WorkerThread> threadsWaitingToRunAlone = new ArrayDeque<>();

  /** The numbers of the only main-phase operations that may run. If absent, all may run. */
  private final Optional<Set<Integer>> allowedOperations;

  private final List<Integer> issuedOperations = new ArrayList<>();

  /** The number of main-phase operations that are due at the same instant. */
  private final int burstSize;

  /** The longest time between two bursts. It is infinite if the rate is 0. */
  private final double maxIntervalNanos;

  private final RandomGenerator intervalRandom;

  /**
   * The source of the workload's randomness. It is replaced before each operation is generated, so
   * that the draws for one operation do not depend on which other operations ran.
   */
  private RandomGenerator operationRandom;

  /** The set-up requests, or null until the nodes have answered them or the wait has ended. */
  private @Nullable SetUp setUp;

  private Phase phase = Phase.MAIN;

  /** The thread at which the round-robin search for an idle thread begins next. */
  private int nextThread;

  /** The number of the next main-phase operation. Operations that are left out also use one up. */
  private int nextOperationNumber;

  private int manualOperationCount;
  private long nextOperationNanos;
  private long mainPhaseEndNanos;

  /** Whether the clock already holds an event that will issue the next main-phase operation. */
  private boolean nextOperationScheduled;

  /** Whether the run is ending early, so that no thread may start another operation. */
  private boolean stopped;

  /** The time until which probes that have timed out may keep the nodes busy. */
  private long backlogEndNanos;

  public Clients(World world, Servers servers, OfficialTest test) {
    this.world = world;
    this.servers = servers;
    clock = world.clock();
    allowedOperations = test.find(TestOption.OPERATIONS).map(Set::copyOf);
    threadCount = test.clients();
    opensNewClients = test.find(TestOption.NEW_CLIENTS).orElse(false);
    burstSize = test.find(TestOption.BURST).orElse(1);
    maxIntervalNanos = 2e9 * burstSize / test.rate();
    intervalRandom = world.random().of("times of operations");
    operationRandom = world.random().of("workload");
    // A method reference would be bound to the first generator.
    RandomGenerator currentOperationRandom = () -> operationRandom.nextLong();
    type = Workloads.of(test);
    workload =
        type.factory().apply(new WorkloadContext(world.nodeIds(), test, currentOperationRandom));
  }

  public Workload workload() {
    return workload;
  }

  public History history() {
    return history;
  }

  /** Returns the numbers of the main-phase operations that were sent, in ascending order. */
  public List<Integer> issuedOperations() {
    return Collections.unmodifiableList(issuedOperations);
  }

  /**
   * Sends every node the workload's set-up request, such as {@code topology}, and waits.
   *
   * @param delayNanos gives the time after which a node's request is sent, by the ID of the node
   */
  public void setUp(ToLongFunction<String> delayNanos) {
    setUp = SetUp.run(workload, servers, clock, delayNanos);
  }

  /** Predicts Maelstrom's verdict on the set-up. */
  public MaelstromVerdict setUpVerdict() {
    return setUp == null ? MaelstromVerdict.NO_OBJECTION : setUp.maelstromVerdict();
  }

  /** Starts issuing operations until the time limit. The caller must advance the clock. */
  public void startMainPhase(long timeLimitNanos) {
    world.protocolMonitor().onWorkloadStarted();
    for (int number = 0; number < threadCount; number++) {
      threads.add(new WorkerThread(number));
    }
    idleThreads.set(0, threadCount);
    nextOperationNanos = clock.nowNanos();
    boolean rateIsZero = Double.isInfinite(maxIntervalNanos);
    mainPhaseEndNanos = clock.nowNanos() + (rateIsZero ? 0 : timeLimitNanos);
    scheduleNextOperation();
  }

  /** Runs the workload's final operations at the given nodes, and waits until they are done. */
  public void runFinalOperations(Set<String> nodes) {
    runClosingPhase(Phase.FINAL, nodes);
  }

  /** Runs the extra operations that Maelstrom would not send, and waits until they are done. */
  public void runProbes(Set<String> nodes) {
    runClosingPhase(Phase.PROBE, nodes);
  }

  private void runClosingPhase(Phase closingPhase, Set<String> nodes) {
    phase = closingPhase;
    for (WorkerThread thread : threads) {
      if (nodes.contains(thread.node)) {
        thread.startClosingOperation(0);
      }
    }
    awaitIdle();
    while (!threadsWaitingToRunAlone.isEmpty()) {
      if (!stopped && clock.nowNanos() < backlogEndNanos) {
        clock.runUntil(backlogEndNanos);
      }
      threadsWaitingToRunAlone.remove().retryClosingOperation();
      awaitIdle();
    }
  }

  /** Advances the clock until every thread is idle. */
  public void awaitIdle() {
    while (idleThreads.nextClearBit(0) < threadCount) {
      clock.step();
    }
  }

  /** Starts no more operations of any phase. The operations in flight can still complete. */
  public void stop() {
    stopped = true;
  }

  /** Completes the operations that are still in flight, with an unknown outcome. */
  public void abandonPendingOperations() {
    for (Operation operation : history.operations()) {
      if (!operation.hasEnded()) {
        Throwable failure = new CancellationException("the test ended before a reply arrived");
        history.complete(operation, Outcome.INFO, null, failure, clock.nowNanos());
        world.trace().completed(clock.nowNanos(), operation);
      }
    }
  }

  private void scheduleNextOperation() {
    long timeNanos = Math.max(clock.nowNanos(), nextOperationNanos);
    boolean inMainPhase = phase == Phase.MAIN && timeNanos < mainPhaseEndNanos;
    if (inMainPhase && !nextOperationScheduled && !idleThreads.isEmpty()) {
      nextOperationScheduled = true;
      clock.at(timeNanos, this::issueNextOperation);
    }
  }

  private void issueNextOperation() {
    nextOperationScheduled = false;
    if (stopped) {
      return;
    }
    int thread = chooseThread();
    int number = nextOperationNumber++;
    if (nextOperationNumber % burstSize == 0) {
      long intervalNanos = (long) (intervalRandom.nextDouble() * maxIntervalNanos);
      nextOperationNanos = clock.nowNanos() + intervalNanos;
    }
    // An operation that is left out is still generated, so that later operations stay the same.
    operationRandom = world.random().of("operation", number);
    Record request = workload.nextOperation(thread, clock.nowNanos());
    if (allowedOperations.isEmpty() || allowedOperations.get().contains(number)) {
      issuedOperations.add(number);
      threads.get(thread).start(request, Phase.MAIN);
    }
    scheduleNextOperation();
  }

  /** Picks an idle thread in round-robin order, and advances the rotation. */
  private int chooseThread() {
    BitSet candidates = workload.selectThreads(idleThreads);
    int thread = candidates.nextSetBit(nextThread);
    // Jepsen's rotation has one extra slot, for the thread of the nemesis.
    nextThread = (nextThread + 1) % (threadCount + 1);
    return thread >= 0 ? thread : candidates.nextSetBit(0);
  }

  /** Sends a node one extra operation of the workload at a user's request, from a new client. */
  public void startManualOperation(String node) {
    int number = manualOperationCount++;
    operationRandom = world.random().of("operation besides", number);
    Record request = workload.nextOperation(0, clock.nowNanos());
    int process = FIRST_MANUAL_PROCESS + number;
    openProcess(process, node).invoke(process, request, Phase.MAIN, unused -> {});
  }

  /**
   * Returns whether a node answered an operation in time, and with an error that is no regular
   * result.
   */
  private boolean gotErrorReply(Operation operation) {
    return operation.failure() instanceof RpcException
        && !operation.isCrash()
        && !workload.isRegularFailure(operation)
        && !operation.timedOut();
  }

  private ClientProcess openProcess(int process, String node) {
    return startProcess(servers.node(node).connectClient(process, workload.timeout()));
  }

  private ClientProcess startProcess(ClientConnection connection) {
    return new ClientProcess(connection, servers.node(connection.node()), workload, world, history);
  }

  /**
   * A simulated Jepsen worker thread, which sends one operation at a time to a fixed node. After an
   * operation with an unknown outcome, the thread continues as a new process.
   */
  private final class WorkerThread {
    private final int number;
    private final String node;
    private ClientProcess process;

    /** The previous process's connection. As in Jepsen, it stays open until the next operation. */
    private @Nullable ClientConnection connectionToClose;

    /**
     * The index of the current final operation or probe, counted from 0 in each of these phases.
     */
    private int closingIndex;

    /** How often the current final operation or probe has been retried. */
    private int retryCount;

    /** Whether a probe of this thread has timed out, and the backlog was taken for the cause. */
    private boolean wasExcused;

    WorkerThread(int number) {
      this.number = number;
      node = world.nodeIds().get(number % world.nodeIds().size());
      process = openProcess(number, node);
    }

    void start(Record request, Phase operationPhase) {
      idleThreads.clear(number);
      if (connectionToClose != null) {
        connectionToClose.close();
        connectionToClose = null;
      }
      process.invoke(number, request, operationPhase, this::onCompletion);
    }

    /** Starts the final operation or probe with this index, or becomes idle if there is none. */
    void startClosingOperation(int index) {
      operationRandom = world.random().of("last of " + number, index);
      Optional<Record> next =
          phase == Phase.PROBE
              ? workload.nextProbe(number, index)
              : workload.nextFinalOperation(number, index, clock.nowNanos());

      if (next.isEmpty() || stopped) {
        idleThreads.set(number);
        return;
      }

      closingIndex = index;
      Record request = next.get();
      boolean isExtraAttempt = retryCount > 0 && !type.has(Trait.RETRIES_FINAL_OPERATIONS);
      boolean isProbe = phase == Phase.PROBE || isExtraAttempt || !(request instanceof JepsenForm);
      start(request, isProbe ? Phase.PROBE : Phase.FINAL);
    }

    void retryClosingOperation() {
      startClosingOperation(closingIndex);
    }

    private void onCompletion(Operation operation) {
      if (operation.outcome() == Outcome.INFO) {
        replaceProcess(operation.process() + threadCount);
      }
      if (operation.isFinal()) {
        scheduleClosingOperationAfter(operation);
      } else {
        idleThreads.set(number);
        scheduleNextOperation();
      }
    }

    private void replaceProcess(int newProcess) {
      if (type.has(Trait.REUSES_CLIENTS) && !opensNewClients) {
        process.connection().continueAs(newProcess);
        process = startProcess(process.connection());
        return;
      }
      // Maelstrom sends no probes, so a late reply to a probe breaks none of its rules.
      if (type.has(Trait.REUSES_CLIENTS) || phase == Phase.PROBE) {
        process.connection().abandon();
      } else {
        connectionToClose = process.connection();
      }
      process = openProcess(newProcess, node);
    }

    /** Schedules a retry of a completed final operation or probe, or else the one that follows. */
    private void scheduleClosingOperationAfter(Operation completed) {
      if (phase == Phase.PROBE && completed.timedOut()) {
        if (wasExcused) {
          // The probe ran alone, so the run is invalid, and further timeouts would only cost time.
          stop();
        } else if (tryRetryAfterBacklog(completed)) {
          return;
        }
      }
      boolean isUnavailable = completed.failedWith(ErrorCode.TEMPORARILY_UNAVAILABLE);
      boolean isTransient = isUnavailable || completed.failedWith(ErrorCode.TXN_CONFLICT);
      boolean mayRetry =
          isTransient
              || (gotErrorReply(completed) && workload.isRetriedAfterAnyError(completed.request()));
      if (mayRetry && retryCount < MAX_RETRIES) {
        long backoffNanos = isTransient ? INITIAL_BACKOFF_NANOS << retryCount : 0;
        // A race may explain the first failure, but the probe's size may explain the second.
        if (phase == Phase.PROBE && retryCount > 0) {
          workload.shortenProbes(number, closingIndex);
        }
        retryCount++;
        completed.markRetried();
        boolean othersAreBusy = idleThreads.cardinality() < threadCount - 1;
        if (!isUnavailable && othersAreBusy) {
          threadsWaitingToRunAlone.add(this);
          idleThreads.set(number);
        } else {
          clock.after(backoffNanos, this::retryClosingOperation);
        }
        return;
      }
      retryCount = 0;
      int nextIndex = closingIndex + 1;
      double fraction = world.random().of("pause of " + number, nextIndex).nextDouble();
      long intervalNanos = (long) (2 * fraction * workload.finalInterval().toNanos());
      clock.at(completed.invokedAtNanos() + intervalNanos, () -> startClosingOperation(nextIndex));
    }

    /** Queues a retry and returns true, if the load of the probes can explain a probe's timeout. */
    private boolean tryRetryAfterBacklog(Operation probe) {
      long backlogNanos =
          ProbeBacklog.estimateNanos(history, workload.timeout(), workload.probeLoad(threadCount));
      if (backlogNanos <= workload.timeout().toNanos()) {
        return false;
      }
      wasExcused = true;
      backlogEndNanos = Math.max(backlogEndNanos, probe.invokedAtNanos() + backlogNanos);
      probe.markRetried();
      workload.shortenProbes(number, closingIndex);
      threadsWaitingToRunAlone.add(this);
      idleThreads.set(number);
      return true;
    }
  }
}
