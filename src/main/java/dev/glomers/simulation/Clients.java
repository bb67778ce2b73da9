package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.evidence.MalformedReplyException;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.workload.Client;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Operation.Turn;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.Setting;
import dev.glomers.simulation.workload.Workload;
import dev.glomers.simulation.world.ClientConnection;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's threads. In the main phase operations are due at random intervals, uniform over 0 to 2 /
 * rate. Each goes to the next free thread; if none is free, the schedule waits. In the final phase
 * every thread carries out its final operations as fast as possible.
 */
final class Clients {
  /** After so many refusals in a row, 5 s in all, a node is taken at its word. */
  private static final int MOST_REPEATED = 8;

  private static final long FIRST_PAUSE_NANOS = 20_000_000;
  private static final long SET_UP_NANOS = 1_000_000_000;

  /** Greater than any number that a test's clients use. */
  private static final int FIRST_BESIDES = 1_000_000_000;

  private final World world;
  private final Servers servers;
  private final Clock clock;
  private final Workload workload;

  /** The operations of the main phase that may take place; empty if all may. */
  private final Optional<Set<Integer>> planned;

  private final History history = new History();
  final Outcomes outcomes = new Outcomes();
  private final BitSet issued = new BitSet();
  private final int concurrency;
  private final List<JepsenThread> threads = new ArrayList<>();
  private final BitSet free = new BitSet();
  private final double intervalNanos;
  private final RandomGenerator intervals;

  /** The source of the present operation, so that its draws do not depend on other operations. */
  private RandomGenerator ofOperation;

  private List<ClientConnection> setUpConnections = List.of();
  private boolean probing;
  private int nextThread;

  /** How many operations of the main phase have been due. */
  private int due;

  private long nextTimeNanos;
  private long cutoffNanos;
  private boolean scheduled;

  Clients(World world, Servers servers, OfficialTest test) {
    this.world = world;
    this.servers = servers;
    clock = world.clock;
    planned = test.find(TestOption.OPERATIONS).map(Set::copyOf);
    concurrency = test.clients();
    intervalNanos = 2e9 / test.rate();
    intervals = world.random.of("times of operations");
    ofOperation = world.random.of("workload");
    workload =
        Workloads.named(test.workload())
            .create(new Setting(world.ids, test, () -> ofOperation.nextLong()));
  }

  Workload workload() {
    return workload;
  }

  History history() {
    return history;
  }

  /** The operations of the main phase that took place. */
  List<Integer> issued() {
    return issued.stream().boxed().toList();
  }

  /** Sends every node the set-up request that precedes the first operation. */
  void setUp() {
    List<ClientConnection> connections =
        servers.nodes().map(node -> node.connect(-1, workload.timeout())).toList();
    setUpConnections = connections;
    connections.forEach(workload::setUp);
    clock.settle(SET_UP_NANOS, () -> connections.stream().allMatch(ClientConnection::isIdle));
    for (ClientConnection connection : connections) {
      Throwable failure = connection.failure();
      if (failure != null) {
        servers.node(connection.node()).refusedSetUp(connection.asked(), failure);
      }
      if (connection.isIdle()) {
        connection.close();
      }
    }
  }

  /** Maelstrom aborts a test if a node does not accept the set-up request. */
  MaelstromVerdict setUpVerdict() {
    for (ClientConnection connection : setUpConnections) {
      if (connection.failure() != null) {
        return MaelstromVerdict.objection("a node does not accept " + connection.asked());
      }
    }
    return MaelstromVerdict.NO_OBJECTION;
  }

  /** Begins the main phase. */
  void start(long timeLimitNanos) {
    world.begin();
    for (int number = 0; number < concurrency; number++) {
      threads.add(new JepsenThread(number));
    }
    free.set(0, concurrency);
    nextTimeNanos = clock.nowNanos();
    cutoffNanos = clock.nowNanos() + (Double.isInfinite(intervalNanos) ? 0 : timeLimitNanos);
    schedule();
  }

  /** Carries out the final operations of the threads that talk to these nodes. */
  void finish(Set<String> core) {
    cutoffNanos = 0;
    threads.stream()
        .filter(thread -> core.contains(thread.node))
        .forEach(thread -> thread.nextLast(0));
    drain();
  }

  /** Carries out the operations that Maelstrom's clients do not, on the same threads. */
  void probe(Set<String> core) {
    probing = true;
    finish(core);
  }

  /** Waits until no operation is under way. */
  void drain() {
    while (free.nextClearBit(0) < concurrency) {
      clock.step();
    }
  }

  private void schedule() {
    long timeNanos = Math.max(clock.nowNanos(), nextTimeNanos);
    if (!scheduled && !free.isEmpty() && timeNanos < cutoffNanos) {
      scheduled = true;
      clock.at(timeNanos, this::issue);
    }
  }

  private void issue() {
    scheduled = false;
    BitSet candidates = workload.candidates(free);
    int thread = candidates.nextSetBit(nextThread);
    if (thread < 0) {
      thread = candidates.nextSetBit(0);
    }
    // The rotation has a place for the thread that injects faults.
    nextThread = (nextThread + 1) % (concurrency + 1);
    nextTimeNanos = clock.nowNanos() + (long) (intervals.nextDouble() * intervalNanos);
    ofOperation = world.random.of("operation", due);
    Record request = workload.next(thread, clock.nowNanos());
    if (planned.isEmpty() || planned.get().contains(due)) {
      issued.set(due);
      threads.get(thread).invoke(request, Turn.MAIN);
    }
    due++;
    schedule();
  }

  /** Begins an extra operation with a number of its own, as a process outside the threads. */
  void besides(int number, String node) {
    ofOperation = world.random.of("operation besides", number);
    Record request = workload.next(0, clock.nowNanos());
    int process = FIRST_BESIDES + number;
    invoke(open(process, node), process, request, Turn.MAIN, done -> {});
  }

  private record JepsenProcess(ClientConnection connection, Client client) {}

  private JepsenProcess open(int process, String node) {
    ClientConnection connection = servers.node(node).connect(process, workload.timeout());
    return new JepsenProcess(connection, workload.open(connection));
  }

  private void invoke(
      JepsenProcess by, int thread, Record request, Turn turn, Consumer<Operation> then) {
    ClientConnection at = by.connection;
    Operation operation =
        history.invoke(at.process(), thread, at.node(), request, turn, clock.nowNanos());
    outcomes.invoked(operation);
    world.trace.invoked(clock.nowNanos(), operation);
    by.client
        .invoke(request)
        .whenComplete(
            (result, failure) -> {
              complete(operation, result, failure);
              then.accept(operation);
            });
  }

  private void complete(Operation operation, @Nullable Object result, @Nullable Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    Outcome outcome = Outcome.OK;
    if (cause instanceof MalformedReplyException reply) {
      outcome = Outcome.INFO;
      ProtocolViolation violation = new ProtocolViolation.MalformedReply(operation, reply);
      world.remarks.add(violation.kind(), violation);
    } else if (cause != null) {
      outcome = workload.failed(operation.request(), RpcException.from(cause));
    }
    history.complete(operation, outcome, result, cause, clock.nowNanos());
    outcomes.completed(operation);
    world.trace.completed(clock.nowNanos(), operation);
  }

  /** One of the threads; each operation of unknown outcome gives it a new process. */
  private final class JepsenThread {
    final int number;
    final String node;
    private JepsenProcess process;

    /** The client that the next operation will close. */
    private @Nullable ClientConnection former;

    /** How many operations it has begun in the present final stage. */
    private int begun;

    /** How often it has asked again in a row. */
    private int repeated;

    JepsenThread(int number) {
      this.number = number;
      node = world.ids.get(number % world.ids.size());
      process = open(number, node);
    }

    void invoke(Record request, Turn turn) {
      free.clear(number);
      if (former != null) {
        former.close();
        former = null;
      }
      Clients.this.invoke(process, number, request, turn, this::completed);
    }

    /** Begins the next final operation, after so many others. */
    void nextLast(int done) {
      ofOperation = world.random.of("last of " + number, done);
      Optional<Record> next =
          probing
              ? workload.nextProbe(number, done)
              : workload.nextFinal(number, done, clock.nowNanos());
      if (next.isPresent()) {
        begun = done + 1;
        Record request = next.get();
        boolean ofMaelstrom = !probing && repeated == 0 && !workload.isProbe(request);
        invoke(request, ofMaelstrom ? Turn.FINAL : Turn.PROBE);
      } else {
        free.set(number);
      }
    }

    private void completed(Operation operation) {
      if (operation.outcome() == Outcome.INFO) {
        if (workload.reusesClients()) {
          process.connection.leave();
        } else {
          former = process.connection;
        }
        process = open(operation.process() + concurrency, node);
      }
      boolean postponed = operation.failedWith(ErrorCode.TEMPORARILY_UNAVAILABLE);
      if (operation.isFinal() && postponed && repeated < MOST_REPEATED) {
        clock.after(FIRST_PAUSE_NANOS << repeated++, () -> nextLast(begun - 1));
      } else if (operation.isFinal()) {
        repeated = 0;
        double share = world.random.of("pause of " + number, begun).nextDouble();
        long pauseNanos = (long) (2 * share * workload.finalInterval().toNanos());
        clock.at(operation.invokedAtNanos() + pauseNanos, () -> nextLast(begun));
      } else {
        free.set(number);
        schedule();
      }
    }
  }
}
