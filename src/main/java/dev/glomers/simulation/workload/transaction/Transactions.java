package dev.glomers.simulation.workload.transaction;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Outcome;
import dev.glomers.simulation.workload.transaction.Txn.TxnOk;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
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
  private final Txn[] txns;
  private final int[] successful;
  private final Outcome[] outcomes;
  private final @Nullable TxnOk[] results;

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
    txns = new Txn[size()];
    outcomes = new Outcome[size()];
    results = new TxnOk[size()];
    for (int number = 0; number < size(); number++) {
      Operation operation = operations.get(number);
      txns[number] = operation.request(Txn.class);
      outcomes[number] = operation.outcome();
      results[number] = (TxnOk) operation.result();
    }
    successful = IntStream.range(0, size()).filter(this::isOk).toArray();
    int keys = 0;
    int values = 0;
    for (int number = 0; number < size(); number++) {
      for (int i = 0; i < txn(number).size(); i++) {
        keys = Math.max(keys, txn(number).key(i) + 1);
        values = Math.max(values, txn(number).value(i));
      }
    }
    writers = new int[keys][values + 1];
    intermediate = new boolean[keys][values + 1];
    ranks = new int[keys][values + 1];
    orders = new int[keys][];
    for (int[] each : writers) {
      Arrays.fill(each, NOBODY);
    }
    for (int number = 0; number < size(); number++) {
      Txn txn = txn(number);
      for (int i = 0; i < txn.size(); i++) {
        if (txn.writes(i)) {
          writers[txn.key(i)][txn.value(i)] = number;
          intermediate[txn.key(i)][txn.value(i)] = txn.isOverwritten(i);
        }
      }
    }
    for (int key = 0; key < keys; key++) {
      int each = key;
      orders[key] =
          Arrays.stream(order.apply(key))
              .filter(value -> writer(each, value) != NOBODY)
              .distinct()
              .toArray();
      for (int i = 0; i < orders[key].length; i++) {
        ranks[key][orders[key][i]] = i + 1;
      }
    }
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
    return txns[number];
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
    return Objects.requireNonNull(results[number]);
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
