package dev.glomers.simulation.workload.transaction;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.transaction.Txn.TxnOk;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a run, numbered from 0 in the order of their invocations; and of each key who
 * wrote which value, and the order of the values as far as it is known.
 */
public final class Transactions {
  /** The writer of a value that nobody wrote. */
  public static final int NOBODY = -1;

  private final List<Operation> operations;
  private final int[] successful;

  /** By transaction what is asked often: the operations lie scattered in memory. */
  private final KeyAccess[][] touches;

  private final Outcome[] outcomes;
  private final int[] processes;
  private final boolean[] finals;
  private final boolean[] ofMaelstrom;

  /** By key and value. */
  private final int[][] writers;

  private final boolean[][] intermediate;
  private final int[][] ranks;

  /** By key. */
  private final int[][] orders;

  /**
   * @param order the values of a key in their order; those that nobody wrote do not count
   */
  public Transactions(List<Operation> operations, IntFunction<int[]> order) {
    this.operations = operations;
    int size = operations.size();
    touches = new KeyAccess[size][];
    outcomes = new Outcome[size];
    processes = new int[size];
    finals = new boolean[size];
    ofMaelstrom = new boolean[size];
    Txn[] requests = new Txn[size];
    @Nullable TxnOk[] results = new TxnOk[size];
    // In a loop without branches the processor fetches many operations at once.
    for (int number = 0; number < size; number++) {
      Operation each = operations.get(number);
      requests[number] = (Txn) each.request();
      results[number] = (TxnOk) each.result();
      outcomes[number] = each.outcome();
      processes[number] = each.process();
      finals[number] = each.isFinal();
      ofMaelstrom[number] = each.isOfMaelstrom();
    }
    int keys = 0;
    int values = 0;
    for (int number = 0; number < size; number++) {
      touches[number] = KeyAccess.of(requests[number], results[number]);
      for (KeyAccess touch : touches[number]) {
        keys = Math.max(keys, touch.key() + 1);
        values = Math.max(values, touch.writes() ? touch.value() : 0);
      }
    }
    successful = IntStream.range(0, size()).filter(this::isOk).toArray();
    writers = new int[keys][values + 1];
    intermediate = new boolean[keys][values + 1];
    ranks = new int[keys][values + 1];
    orders = new int[keys][];
    for (int[] each : writers) {
      Arrays.fill(each, NOBODY);
    }
    for (int number = 0; number < size; number++) {
      addWrites(number);
    }
    Arrays.setAll(orders, key -> putInOrder(key, order.apply(key)));
  }

  private void addWrites(int number) {
    for (KeyAccess touch : touches(number)) {
      if (touch.writes()) {
        writers[touch.key()][touch.value()] = number;
        intermediate[touch.key()][touch.value()] = touch.isOverwritten();
      }
    }
  }

  /** Ranks the values that somebody wrote, each where it first comes, and returns them. */
  private int[] putInOrder(int key, int[] values) {
    int[] ranked = new int[values.length];
    int count = 0;
    for (int value : values) {
      if (writer(key, value) != NOBODY && ranks[key][value] == 0) {
        ranked[count++] = value;
        ranks[key][value] = count;
      }
    }
    return Arrays.copyOf(ranked, count);
  }

  public int size() {
    return operations.size();
  }

  public List<Operation> operations() {
    return operations;
  }

  public Operation operation(int number) {
    return operations.get(number);
  }

  public Txn txn(int number) {
    return operation(number).request(Txn.class);
  }

  public KeyAccess[] touches(int number) {
    return touches[number];
  }

  public int process(int number) {
    return processes[number];
  }

  public boolean isFinal(int number) {
    return finals[number];
  }

  public boolean isOfMaelstrom(int number) {
    return ofMaelstrom[number];
  }

  /** The transactions that succeeded; only these have a result. */
  public int[] successful() {
    return successful;
  }

  public boolean isOk(int number) {
    return outcomes[number] == Outcome.OK;
  }

  public boolean isRefused(int number) {
    return outcomes[number] == Outcome.FAIL;
  }

  public TxnOk result(int number) {
    return operation(number).result(TxnOk.class);
  }

  /** How many keys there are; they are numbered from 0. */
  public int keys() {
    return orders.length;
  }

  /** The highest value of any key. */
  public int values() {
    return writers.length == 0 ? 0 : writers[0].length - 1;
  }

  /** The transaction that wrote a value; {@link #NOBODY} if there is none. */
  public int writer(int key, int value) {
    return value > 0 && value < writers[key].length ? writers[key][value] : NOBODY;
  }

  /** Whether the transaction that wrote a value later wrote another one to the same key. */
  public boolean isIntermediate(int key, int value) {
    return writer(key, value) != NOBODY && intermediate[key][value];
  }

  /**
   * Whether one of Maelstrom's transactions read the last write that a different, successful
   * transaction made to a key. If none did, Elle's dependency graph may be empty, and Maelstrom
   * does not pass a run with an empty graph.
   */
  public boolean hasReadDependency() {
    for (int reader : successful) {
      for (KeyAccess read : touches(reader)) {
        int writer = writer(read.key(), read.value());
        if (read.isFirstRead()
            && isOfMaelstrom(reader)
            && writer != NOBODY
            && writer != reader
            && isOk(writer)
            && !isIntermediate(read.key(), read.value())) {
          return true;
        }
      }
    }
    return false;
  }

  /** The values of a key whose order is known, the oldest first. */
  public int[] order(int key) {
    return orders[key];
  }

  public int ordered() {
    return Arrays.stream(orders).mapToInt(each -> each.length).sum();
  }

  /** The place of a value in the order, from 1; 0 if it is unknown. */
  public int rank(int key, int value) {
    return writer(key, value) == NOBODY ? 0 : ranks[key][value];
  }
}
