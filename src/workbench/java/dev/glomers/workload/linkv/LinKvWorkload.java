package dev.glomers.workload.linkv;

import dev.glomers.history.JepsenForm;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.part.InvalidOptionException;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Padding;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * Maelstrom's {@code lin-kv} workload: reads, writes and compare-and-sets of registers.
 *
 * <p>The client threads form groups of two threads per node. Each group works on one key, and moves
 * to a new key once more than 20 client processes have used the old key. Half of the threads of the
 * first group only read. All other threads write or, twice as often, compare-and-set.
 *
 * <p>Unlike in Maelstrom, at the end one client of each node reads all keys, and then performs one
 * operation of each type on a key of its own.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/linearizable_register.clj">Jepsen's
 *     linearizable-register</a>, in which only the first group has readers, because its {@code
 *     reserve} selects threads by their global numbers
 */
public final class LinKvWorkload implements Workload {
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

  /** The clients' timeout as a multiple of the network's latency. */
  private static final long TIMEOUT_IN_LATENCIES = 10;

  /** Clients write the values from 0 up to this number, exclusive. */
  private static final int VALUE_COUNT = 5;

  /**
   * The number of client processes beyond which a group abandons its key. Every indeterminate
   * outcome starts a new process, so this bounds the search for a linearization.
   */
  private static final int MAX_PROCESSES_PER_KEY = 20;

  private final WorkloadContext context;
  private final Padding padding;
  private final int nodeCount;
  private final int groupSize;
  private final List<Group> groups = new ArrayList<>();

  /** The keys on which a read or a write has succeeded, and which must therefore have a value. */
  private final NavigableSet<Integer> existingKeys = new TreeSet<>();

  /** The lowest key that no group has used yet. */
  private int nextKey;

  /** A group of client threads that work on the same key. */
  private static final class Group {
    private int key;

    /** The number of client processes that could have used the current key. */
    private int processCount;

    Group(int key) {
      this.key = key;
    }
  }

  /**
   * Creates the workload for one run.
   *
   * @throws IllegalArgumentException if the number of threads is not a multiple of the group size
   */
  public LinKvWorkload(WorkloadContext context) {
    this.context = context;
    this.padding = Padding.of(context.test());
    this.nodeCount = context.nodes().size();
    this.groupSize = 2 * nodeCount;
    int threadCount = context.test().clients();
    if (threadCount % groupSize != 0) {
      throw new InvalidOptionException(
          "concurrency",
          context.test().concurrency(),
          "lin-kv needs a multiple of %d (twice the node count), not %d"
              .formatted(groupSize, threadCount));
    }
    for (int i = 0; i < threadCount / groupSize; i++) {
      groups.add(new Group(nextKey++));
    }
  }

  /** A request of this workload. Every request addresses exactly one key. */
  sealed interface KeyRequest extends JepsenForm {
    int key();
  }

  record Read(int key) implements KeyRequest {
    @Override
    public Object invocationValue() {
      return Arrays.asList(key, null);
    }

    @Override
    public Object completionValue(Object result) {
      return Arrays.asList(key, JepsenForm.toPlainValue(((ReadOk) result).value()));
    }
  }

  record ReadOk(Json value) {
    @Override
    public String toString() {
      return value.toString();
    }
  }

  record Write(int key, int value) implements KeyRequest {
    @Override
    public Object invocationValue() {
      return List.of(key, value);
    }
  }

  record WriteOk() {}

  record Cas(int key, int from, int to) implements KeyRequest {
    @Override
    public Object invocationValue() {
      return List.of(key, List.of(from, to));
    }
  }

  record CasOk() {}

  /** The bodies of the requests whose values may have a {@link Padding}. */
  private interface Bodies {
    record Write(int key, Object value) {}

    record Cas(int key, Object from, Object to) {}
  }

  @Override
  public Duration timeout() {
    Duration byLatency = Duration.ofMillis(TIMEOUT_IN_LATENCIES * context.test().latency());
    return Collections.max(List.of(MIN_TIMEOUT, byLatency));
  }

  /**
   * Chooses a random group that has a free thread, and returns the free threads of that group. In
   * the first group, it also chooses at random between the readers and the writers.
   */
  @Override
  public BitSet selectThreads(BitSet freeThreads) {
    int threadCount = context.test().clients();
    List<BitSet> freeByGroup = new ArrayList<>();
    for (int first = 0; first < threadCount; first += groupSize) {
      freeByGroup.add(inRange(freeThreads, first, first + groupSize));
    }
    BitSet group = drawNonEmpty(freeByGroup);
    BitSet readers = inRange(group, 0, nodeCount);
    BitSet writers = inRange(group, nodeCount, threadCount);
    return drawNonEmpty(List.of(readers, writers));
  }

  /** Returns the given threads whose numbers are at least {@code from} and less than {@code to}. */
  private static BitSet inRange(BitSet threads, int from, int to) {
    BitSet selected = new BitSet();
    selected.set(from, to);
    selected.and(threads);
    return selected;
  }

  private BitSet drawNonEmpty(List<BitSet> threadSets) {
    List<BitSet> nonEmpty = new ArrayList<>(threadSets);
    nonEmpty.removeIf(BitSet::isEmpty);
    return nonEmpty.get(context.random().nextInt(nonEmpty.size()));
  }

  @Override
  public Record nextOperation(int thread, long nowNanos) {
    Group group = groupOf(thread);
    if (group.processCount > Math.max(MAX_PROCESSES_PER_KEY, groupSize)) {
      group.key = nextKey++;
      group.processCount = groupSize;
    }
    if (thread < nodeCount) {
      return new Read(group.key);
    }
    return context.random().nextInt(3) == 0
        ? new Write(group.key, drawValue())
        : new Cas(group.key, drawValue(), drawValue());
  }

  private Group groupOf(int thread) {
    return groups.get(thread / groupSize);
  }

  private int drawValue() {
    return context.random().nextInt(VALUE_COUNT);
  }

  @Override
  public Optional<Record> nextProbe(int thread, int step) {
    if (thread >= nodeCount) {
      return Optional.empty();
    }
    List<Record> probes = new ArrayList<>();
    existingKeys.headSet(nextKey).forEach(key -> probes.add(new Read(key)));
    // No other thread uses this key, so all three operations must succeed.
    int ownKey = nextKey + thread;
    probes.addAll(List.of(new Write(ownKey, 0), new Cas(ownKey, 0, 1), new Read(ownKey)));
    return step < probes.size() ? Optional.of(probes.get(step)) : Optional.empty();
  }

  @Override
  public Client openClient(Connection connection) {
    int thread = connection.process() % context.test().clients();
    groupOf(thread).processCount++;
    return operation -> {
      if (operation instanceof Read read) {
        return recordKeyOnSuccess(read.key(), connection.call(read, ReadOk.class))
            .thenApply(reply -> new ReadOk(padding.unpad(reply.value())));
      }
      if (operation instanceof Write write) {
        Record body = new Bodies.Write(write.key(), padding.pad(write.value()));
        return recordKeyOnSuccess(write.key(), connection.call(body, WriteOk.class));
      }
      Cas cas = (Cas) operation;
      Record body = new Bodies.Cas(cas.key(), padding.pad(cas.from()), padding.pad(cas.to()));
      return connection.call(body, CasOk.class);
    };
  }

  private <R> CompletionStage<R> recordKeyOnSuccess(int key, CompletionStage<R> reply) {
    return reply.whenComplete(
        (ok, failure) -> {
          if (failure == null) {
            existingKeys.add(key);
          }
        });
  }

  /** Records every failed read as a definite failure, because a read has no effect. */
  @Override
  public Outcome outcomeOfFailure(Record operation, RpcException failure) {
    return operation instanceof Read || failure.definite() ? Outcome.FAIL : Outcome.INFO;
  }

  @Override
  public boolean isRegularFailure(Operation operation) {
    if (operation.failedWith(ErrorCode.KEY_DOES_NOT_EXIST)) {
      return !(operation.request() instanceof Write);
    }
    return operation.failedWith(ErrorCode.PRECONDITION_FAILED)
        && operation.request() instanceof Cas;
  }

  @Override
  public Checker checker() {
    return new LinKvChecker();
  }
}
