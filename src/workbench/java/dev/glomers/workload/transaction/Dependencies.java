package dev.glomers.workload.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the ww, wr and rw edges of a {@link DependencyGraph} from facts about reads and about the
 * order of versions. Add all reads first: an rw edge is derived only from the reads that are known
 * when a fact about the version order is added.
 */
public final class Dependencies {
  private final Transactions transactions;
  private final Predicate<Write> isIncluded;
  private final DependencyGraph graph;

  /** Whether to build rw edges. They are omitted if the models forbid no cycle that has one. */
  private final boolean needsRwEdges;

  /** The transactions that read each version. The map stays empty if no rw edges are needed. */
  private final Map<KeyValue, List<Transaction>> readersByVersion = new HashMap<>();

  /**
   * Creates a builder whose graph has no edges yet.
   *
   * @param isIncluded selects the writes that give rise to edges; all other writes are ignored
   */
  public Dependencies(
      Transactions transactions, ConsistencyModels models, Predicate<Write> isIncluded) {
    this.transactions = transactions;
    this.isIncluded = isIncluded;
    this.graph = new DependencyGraph(transactions.all().size());
    this.needsRwEdges = models.forbids(TransactionAnomalies.G_SINGLE.plain());
  }

  public DependencyGraph graph() {
    return graph;
  }

  /** Returns whether the graph gets rw edges, which only some models need. */
  public boolean needsRwEdges() {
    return needsRwEdges;
  }

  /** Records a read, and adds a wr edge from the writer of the version that it returned. */
  public void addRead(Transaction reader, KeyValue version) {
    Observation read = new Observation(Observation.Kind.DIRECT, version.value(), version.value());
    addEdge(writerOf(version.key(), version.value()), reader, Edge.Type.WR, version.key(), read);
    if (needsRwEdges) {
      readersByVersion.computeIfAbsent(version, unused -> new ArrayList<>()).add(reader);
    }
  }

  /** Records the reads that saw a change since their transaction's previous access to the key. */
  public void addInterleavedReads(Transaction reader) {
    for (int i = 0; i < reader.accesses().size(); i++) {
      KeyAccess access = reader.accesses().get(i);
      if (access.isRead()
          && reader.txn().previousAccess(i).orElse(access).value() != access.value()) {
        addRead(reader, access.version());
      }
    }
  }

  /** Adds a ww edge from the writer of a key's earlier value to the writer of its later value. */
  public void addWriteOrder(int key, Observation order) {
    addEdge(writerOf(key, order.earlier()), writerOf(key, order.later()), Edge.Type.WW, key, order);
  }

  /**
   * Adds all edges that follow from the order of two versions of a key: a ww edge between their
   * writers, and an rw edge from each reader of the earlier version to the writer of the later one.
   *
   * @param order its earlier value may be {@link KeyAccess#NO_VALUE}, the key's initial state
   */
  public void addVersionOrder(int key, Observation order) {
    addWriteOrder(key, order);
    if (needsRwEdges) {
      KeyValue earlier = new KeyValue(key, order.earlier());
      for (Transaction reader : readersByVersion.getOrDefault(earlier, List.of())) {
        addEdge(reader, writerOf(key, order.later()), Edge.Type.RW, key, order);
      }
    }
  }

  /** Returns the writer of a value, or null if the value has no write that is included. */
  private @Nullable Transaction writerOf(int key, int value) {
    Write write = transactions.writeOf(key, value);
    return write != null && isIncluded.test(write) ? write.writer() : null;
  }

  private void addEdge(
      @Nullable Transaction from,
      @Nullable Transaction to,
      Edge.Type type,
      int key,
      Observation observation) {
    if (from != null && to != null) {
      graph.add(new Edge(from.id(), to.id(), type, key, observation));
    }
  }
}
