package dev.glomers.workload.listappend;

import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_APPEND;
import static dev.glomers.workload.transaction.TransactionAnomalies.NEVER_WRITTEN;

import dev.glomers.history.History;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.CycleCheck;
import dev.glomers.workload.transaction.Dependencies;
import dev.glomers.workload.transaction.DependencyGraph;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.KeyHistory;
import dev.glomers.workload.transaction.LostUpdateCheck;
import dev.glomers.workload.transaction.Observation;
import dev.glomers.workload.transaction.Observation.Kind;
import dev.glomers.workload.transaction.OrderEdges;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.TransactionAnomalies;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Txn;
import dev.glomers.workload.transaction.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that transactions on lists satisfy the required consistency models. A list shows the order
 * of its appends, so the longest list that was read from a key gives the key's version order.
 *
 * <p>The checker reports the {@link TransactionAnomalies} that the models do not allow. The checks
 * run twice. The first pass covers only the transactions that Maelstrom's clients would send, and
 * so predicts Maelstrom's verdict. The second pass includes the final reads. An anomaly that only
 * the second pass finds is marked as one that Maelstrom would miss.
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
    Findings findings = new Findings(this::failsInMaelstrom, models::allows);
    runChecks(operations.stream().filter(Operation::isOfMaelstrom).toList(), findings);

    Findings beyondMaelstrom = new Findings(unused -> false, models::allows);
    Transactions transactions = runChecks(operations, beyondMaelstrom);
    findings.mergeNewKinds(beyondMaelstrom);

    // Elle also searches for the cycles that a weak model allows. That search can time out, and
    // Elle's result is then "unknown".
    boolean elleMayTimeOut = models.allowsWriteSkew();
    if (elleMayTimeOut || !transactions.hasReadDependency()) {
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
    }
    findings.addFigure("keys", transactions.keyHistories().size());
    findings.addFigure("transactions", transactions.committed().size());
    findings.addFigure("ordered-appends", transactions.orderedWriteCount());
    return findings;
  }

  /**
   * Returns whether an anomaly of this kind makes a Maelstrom test fail. Two kinds do so although
   * Elle has no such anomaly: Elle crashes on an element that no transaction appended, and it sees
   * a lost append as a cycle with a real-time edge.
   */
  private boolean failsInMaelstrom(AnomalyKind kind) {
    return models.forbids(kind) || kind.equals(NEVER_WRITTEN) || kind.equals(LOST_APPEND);
  }

  /** Runs all checks on the given operations, and returns the index that it built of them. */
  private Transactions runChecks(List<Operation> operations, Findings findings) {
    List<Transaction> all = Transaction.listOf(operations);
    ListReads reads = new ListReads(all);
    Transactions transactions = new Transactions(all, reads::longestList);
    new ListCheck(transactions, reads, models, findings).check();
    LostUpdateCheck.check(transactions, findings);
    new CycleCheck(transactions, buildGraph(transactions, reads), models, findings).check();
    return transactions;
  }

  private DependencyGraph buildGraph(Transactions transactions, ListReads reads) {
    Dependencies dependencies =
        new Dependencies(transactions, models, append -> !append.writer().isAborted());
    for (Transaction reader : transactions.committed()) {
      for (KeyAccess access : reader.accesses()) {
        if (access.isRead()) {
          dependencies.addRead(reader, access.version());
        }
      }
    }
    for (Transaction writer : transactions.all()) {
      for (KeyAccess access : writer.accesses()) {
        if (access.isWrite()) {
          int key = access.key();
          dependencies.addVersionOrder(
              key,
              observePredecessor(transactions.keyHistory(key), reads.longest(key), access.value()));
        }
      }
    }
    OrderEdges.addRequired(transactions, dependencies.graph(), models);
    return dependencies.graph();
  }

  /**
   * Finds the element that precedes the given one in the version order, which is {@link
   * KeyAccess#NO_VALUE} if there is none. An element that is missing from the longest read can only
   * have been appended after all elements of that read.
   */
  private static Observation observePredecessor(
      KeyHistory history, @Nullable Read longest, int element) {
    List<Write> order = history.versionOrder();
    int position = history.isOrdered(element) ? history.positionOf(element) : order.size();
    if (position == 0 || longest == null) {
      return new Observation(Kind.DIRECT, KeyAccess.NO_VALUE, element);
    }
    Kind kind = history.isOrdered(element) ? Kind.LIST_WITH_BOTH : Kind.LIST_WITHOUT_LATER;
    return new Observation(kind, order.get(position - 1).value(), element, longest.operation());
  }
}
