package dev.glomers.workload.transaction;

import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.KeyPool;
import dev.glomers.workload.Padding;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the workloads whose clients send random transactions of reads and writes. By
 * default a transaction has one to four micro-operations.
 *
 * <p>At the end of a run, one client of each node reads all keys. Maelstrom's transactional
 * workloads have no such final reads, so they are sent as {@linkplain Workload#nextProbe probes}.
 */
public abstract class TransactionWorkload implements Workload {
  /** The maximum number of keys that one transaction reads at the end of a run. */
  private static final int MAX_KEYS_PER_FINAL_READ = 64;

  /** The source of the keys to access and of the values to write. */
  protected final KeyPool keys;

  /** The consistency models that the test requires of the transactions. */
  protected final ConsistencyModels models;

  private final WorkloadContext context;
  private final Datatype datatype;
  private final Padding padding;

  /** How often a probe has tried to write each key. */
  private final Map<Integer, Integer> closingWriteCounts = new HashMap<>();

  /** The index of the first shortened probe, for each thread whose probes were shortened. */
  private final Map<Integer, Integer> firstShortProbes = new HashMap<>();

  protected TransactionWorkload(WorkloadContext context, Datatype datatype) {
    this.context = context;
    this.datatype = datatype;
    // The checker of registers also reads values from the nodes' state, and expects numbers there.
    this.padding = datatype == Datatype.LIST ? Padding.of(context.test()) : Padding.NONE;
    this.keys = new KeyPool(context);
    this.models = ConsistencyModels.of(context.test().consistencyModels());
  }

  @Override
  public final Record nextOperation(int thread, long nowNanos) {
    int length = 1 + context.random().nextInt(context.test().maxTxnLength());
    List<KeyAccess> accesses = new ArrayList<>(length);
    for (int i = 0; i < length; i++) {
      KeyPool.Access drawn = keys.next();
      int key = drawn.key();
      accesses.add(drawn.isWrite() ? KeyAccess.write(key, drawn.value()) : KeyAccess.read(key));
    }
    return new Txn(datatype, accesses);
  }

  /**
   * Lets the first client of each node read all keys in batches, and then write a new key and read
   * it back. The write shows whether the node still accepts writes. It comes last, because a write
   * could trigger the replication of data that the reads would otherwise find missing.
   */
  @Override
  public final Optional<Record> nextProbe(int thread, int probeCount) {
    int keyCount = keys.usedKeyCount();
    boolean hasWritten = probeCount > 0 && firstKeyOfProbe(thread, probeCount - 1) >= keyCount;
    if (thread >= context.nodes().size() || hasWritten) {
      return Optional.empty();
    }
    int firstKey = firstKeyOfProbe(thread, probeCount);
    int maxLength = firstKeyOfProbe(thread, probeCount + 1) - firstKey;
    if (firstKey >= keyCount) {
      int ownKey = keyCount + thread;
      // A retry writes another value, because the checkers identify a write by its key and value.
      KeyAccess write = KeyAccess.write(ownKey, closingWriteCounts.merge(ownKey, 1, Integer::sum));
      List<KeyAccess> accesses =
          maxLength == 1 ? List.of(write) : List.of(write, KeyAccess.read(ownKey));
      return Optional.of(new Txn(datatype, accesses));
    }
    int endKey = Math.min(firstKey + maxLength, keyCount);
    List<KeyAccess> reads = IntStream.range(firstKey, endKey).mapToObj(KeyAccess::read).toList();
    return Optional.of(new Txn(datatype, reads));
  }

  private int firstKeyOfProbe(int thread, int index) {
    int longProbeCount = Math.min(index, firstShortProbes.getOrDefault(thread, index));
    int shortLength = Math.min(context.test().maxTxnLength(), MAX_KEYS_PER_FINAL_READ);
    return longProbeCount * MAX_KEYS_PER_FINAL_READ + (index - longProbeCount) * shortLength;
  }

  @Override
  public final void shortenProbes(int thread, int firstIndex) {
    firstShortProbes.putIfAbsent(thread, firstIndex);
  }

  @Override
  public final int probeLoad(int threadCount) {
    double batchSize = Math.min(keys.usedKeyCount(), MAX_KEYS_PER_FINAL_READ);
    int transactionsPerBatch = (int) Math.ceil(batchSize / context.test().maxTxnLength());
    return Math.min(threadCount, context.nodes().size()) * transactionsPerBatch;
  }

  @Override
  public final boolean checksConvergence() {
    return context.nodes().size() > 1;
  }

  /** The JSON body of a {@code txn} request. */
  private record TxnBody(List<List<@Nullable Object>> txn) {}

  @Override
  public final Client openClient(Connection connection) {
    return request -> {
      Txn txn = (Txn) request;
      return connection
          .call(
              new TxnBody(txn.toJsonArrays(padding)),
              "txn_ok",
              reply -> TxnOk.parse(txn, reply, padding))
          .thenApply(
              result -> {
                onCommit(connection, result);
                return result;
              });
    };
  }

  /** Called when a client receives a {@code txn_ok}, before the simulation takes another step. */
  protected void onCommit(Connection connection, TxnOk result) {}
}
