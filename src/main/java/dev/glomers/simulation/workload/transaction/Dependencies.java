package dev.glomers.simulation.workload.transaction;

import static dev.glomers.simulation.workload.transaction.Transactions.NOBODY;

import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.transaction.DependencyGraph.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;

/** Infers which transaction depends on which, from their reads and the order of their writes. */
public final class Dependencies {
  private final DependencyGraph graph;
  private final IntBinaryOperator writers;

  /** Whether a cycle with antidependencies is forbidden; if not, they are left out. */
  private final boolean antidependencies;

  private final Map<KeyValue, List<Integer>> readers = new HashMap<>();

  /** A value of a key; 0 before the first. */
  public record KeyValue(int key, int value) {}

  /**
   * @param size the number of transactions
   * @param writers the writer of a key's value, if it counts, or {@link Transactions#NOBODY}
   */
  public Dependencies(int size, ConsistencyModels models, IntBinaryOperator writers) {
    antidependencies = models.forbids("G-single");
    this.graph = new DependencyGraph(size);
    this.writers = writers;
  }

  public boolean hasAntidependencies() {
    return antidependencies;
  }

  public DependencyGraph graph() {
    return graph;
  }

  /** A transaction found a value, before it wrote to the key itself. */
  public void addRead(int reader, int key, int value) {
    add(writers.applyAsInt(key, value), reader, Kind.WRITE_READ, key);
    if (antidependencies) {
      readers.computeIfAbsent(new KeyValue(key, value), each -> new ArrayList<>()).add(reader);
    }
  }

  /** A value came at some time after another; the first is 0 if there was none yet. */
  public void addOverwrite(int key, int value, int later) {
    add(writers.applyAsInt(key, value), writers.applyAsInt(key, later), Kind.WRITE_WRITE, key);
  }

  /** The same, and whoever read the first value did not see the second. */
  public void addOrder(int key, int value, int later) {
    addOverwrite(key, value, later);
    if (antidependencies) {
      readers
          .getOrDefault(new KeyValue(key, value), List.of())
          .forEach(reader -> add(reader, writers.applyAsInt(key, later), Kind.READ_WRITE, key));
    }
  }

  private void add(int before, int later, Kind kind, int key) {
    if (before != NOBODY && later != NOBODY) {
      graph.add(before, later, kind, key);
    }
  }
}
