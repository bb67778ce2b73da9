package dev.glomers.simulation.workload.listappend;

import static dev.glomers.simulation.workload.transaction.Transactions.NOBODY;

import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.CycleCheck;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.DependencyGraph;
import dev.glomers.simulation.workload.transaction.LostUpdateCheck;
import dev.glomers.simulation.workload.transaction.Transactions;
import dev.glomers.simulation.workload.transaction.Txn;
import dev.glomers.simulation.workload.transaction.Txn.TxnOk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that transactions satisfy their consistency models. A list shows the order of its appends,
 * so all dependencies between appends that were read are known. The anomalies have the names of
 * Adya and of Jepsen's elle:
 *
 * <ul>
 *   <li>{@code internal}, {@code future-read}: a transaction does not see its earlier operations,
 *       or sees its later ones;
 *   <li>{@code never-written}: it reads an element that nobody appended; {@code
 *       duplicate-elements}: reads one twice; {@code incompatible-order}: reads elements in another
 *       order than elsewhere;
 *   <li>{@code G1a}, {@code G1b}: it reads an append of an aborted transaction, or only some
 *       appends of another transaction; {@code dirty-update}: it appends to what an aborted one
 *       appended;
 *   <li>{@code lost-update}: two transactions read the same list and both appended to it; {@code
 *       lost-append}: an acknowledged append is in no list;
 *   <li>cycles, see {@link CycleCheck}.
 * </ul>
 *
 * @see <a href="https://doi.org/10.14778/3430915.3430918">Kingsbury, Alvaro: Elle</a>
 * @see <a href="https://pmg.csail.mit.edu/papers/adya-phd.pdf">Adya: Weak Consistency</a>
 */
final class ListAppendChecker implements Checker {
  private final ConsistencyModels models;

  ListAppendChecker(ConsistencyModels models) {
    this.models = models;
  }

  @Override
  public Findings check(History history, EndState endState) {
    List<Operation> operations = history.of(Txn.class).toList();
    Findings findings = new Findings(this::failsOnMaelstrom, models::allows);
    check(operations.stream().filter(Operation::isOfMaelstrom).toList(), findings);
    Findings ours = new Findings(kind -> false, models::allows);
    Transactions txns = check(operations, ours);
    findings.addMissing(ours);
    // Elle searches cycles that the model allows too, and its result is "unknown" after a timeout.
    boolean mayTimeOut = !models.forbids("G2-item");
    if (mayTimeOut || !txns.hasReadDependency()) {
      findings.predict(MaelstromVerdict.UNKNOWN);
    }
    findings.figure("keys", txns.keys());
    findings.figure("transactions", txns.successful().length);
    findings.figure("ordered-appends", txns.ordered());
    return findings;
  }

  /** Elle breaks down over an element of nobody, and a lost one closes a cycle in real time. */
  private boolean failsOnMaelstrom(String kind) {
    return models.forbids(kind) || kind.equals("never-written") || kind.equals("lost-append");
  }

  private Transactions check(List<Operation> operations, Findings findings) {
    Map<Integer, int[]> longest = longest(operations);
    Transactions txns = new Transactions(operations, key -> longest.getOrDefault(key, new int[0]));
    new ListCheck(txns, models.forbids("G-single-realtime"), findings).check();
    LostUpdateCheck.check(txns, findings);
    CycleCheck cycles = new CycleCheck(txns, dependencies(txns), models, findings);
    cycles.addOrder();
    cycles.check();
    return txns;
  }

  /** The longest list that was read of each key: it shows the order of the appends. */
  private static Map<Integer, int[]> longest(List<Operation> operations) {
    Map<Integer, int[]> longest = new HashMap<>();
    operations.stream()
        .filter(Operation::isOk)
        .map(operation -> operation.result(TxnOk.class))
        .forEach(
            ok -> {
              for (int i : ok.txn().reads()) {
                longest.merge(
                    ok.txn().key(i),
                    ok.values(i),
                    (list, other) -> other.length > list.length ? other : list);
              }
            });
    return longest;
  }

  private DependencyGraph dependencies(Transactions txns) {
    Dependencies dependencies =
        new Dependencies(
            txns.size(),
            models,
            (key, element) -> {
              int writer = txns.writer(key, element);
              return writer != NOBODY && !txns.isRefused(writer) ? writer : NOBODY;
            });
    for (int number : txns.successful()) {
      for (int i : txns.txn(number).reads()) {
        dependencies.addRead(number, txns.txn(number).key(i), txns.result(number).last(i));
      }
    }
    for (int number = 0; number < txns.size(); number++) {
      Txn txn = txns.txn(number);
      for (int i = 0; i < txn.size(); i++) {
        if (txn.writes(i)) {
          dependencies.addOrder(txn.key(i), before(txns, txn.key(i), txn.value(i)), txn.value(i));
        }
      }
    }
    return dependencies.graph();
  }

  /** The element before another, 0 if it is the first. What nobody read comes after all others. */
  private static int before(Transactions txns, int key, int element) {
    int[] order = txns.order(key);
    int rank = txns.rank(key, element);
    int before = rank > 0 ? rank - 1 : order.length;
    return before == 0 ? 0 : order[before - 1];
  }
}
