package dev.glomers.workload.rwregister;

import static dev.glomers.workload.transaction.Observation.Kind.SUPERSEDED;
import static dev.glomers.workload.transaction.Observation.Kind.TIMESTAMPS;
import static dev.glomers.workload.transaction.TransactionAnomalies.CAUSAL;
import static dev.glomers.workload.transaction.TransactionAnomalies.CYCLIC_VERSIONS;
import static dev.glomers.workload.transaction.TransactionAnomalies.FRACTURED_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_UPDATE;

import dev.glomers.history.History;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.runtime.Inspectable;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.CycleCheck;
import dev.glomers.workload.transaction.Dependencies;
import dev.glomers.workload.transaction.KeyHistory;
import dev.glomers.workload.transaction.LostUpdateCheck;
import dev.glomers.workload.transaction.Observation;
import dev.glomers.workload.transaction.OrderEdges;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.TransactionAnomalies;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Write;
import java.util.List;

/**
 * Checks that transactions on registers satisfy the required consistency models. The checker
 * reports the {@link TransactionAnomalies} that the models do not allow.
 *
 * <p>The check has two passes. The first uses only the facts that Elle has in a Maelstrom test, and
 * so predicts Maelstrom's verdict. The second adds the nodes' own timestamps, causality and the
 * final reads. An anomaly that only the second pass finds is marked as one that Maelstrom would
 * miss.
 *
 * <p>A node that replies without waiting for its peers or for a disk loses its latest transactions
 * when it is killed. The checker accepts that: the kill ends the {@link Sessions} of the node's
 * clients, and a write may be lost if it was seen only at nodes that were killed afterward.
 *
 * @see <a href="https://doi.org/10.4230/LIPIcs.CONCUR.2015.58">Cerone, Bernardi, Gotsman: A
 *     Framework for Transactional Consistency Models with Atomic Visibility</a>
 * @see <a href="https://doi.org/10.1145/3009837.3009888">Bouajjani, Enea, Guerraoui, Hamza: On
 *     Verifying Causal Consistency</a>, which calls the causal model here causal convergence
 */
final class RwRegisterChecker implements Checker {
  private final ObservedVersions versions;
  private final ConsistencyModels models;

  RwRegisterChecker(ObservedVersions versions, ConsistencyModels models) {
    this.versions = versions;
    this.models = models;
  }

  @Override
  public Findings check(History history, EndState endState) {
    Findings findings = new Findings(models::forbids, models::allows);
    inspectNodes(endState, findings);
    Transactions transactions =
        new Transactions(Transaction.listOf(history.operations()), versions::versionOrder);
    InferredVersionOrder inferredOrder = new InferredVersionOrder(transactions);
    RegisterReadCheck readCheck =
        new RegisterReadCheck(
            transactions, models, /* isReplicated= */ endState.nodes().size() > 1);
    checkLikeElle(transactions, inferredOrder, readCheck, findings);
    findings.mergeNewKinds(checkBeyondElle(transactions, inferredOrder, readCheck, endState));

    // Under the stronger models any wrong read can close a cycle, so Maelstrom might find an
    // anomaly in a run of its own even if it would pass this history.
    boolean mayCloseCycle = models.forbids(LOST_UPDATE) && !findings.anomalies().isEmpty();
    if (mayCloseCycle || !transactions.hasReadDependency()) {
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
    }
    return findings;
  }

  /** Records the versions that the nodes hold at the end of the run, if they expose them. */
  private void inspectNodes(EndState endState, Findings findings) {
    if (!endState.nodes().values().stream().allMatch(Inspectable.class::isInstance)) {
      findings.skip(SkippedCheck.Simple.VERSIONS_NOT_INSPECTABLE);
    }
    endState
        .nodes()
        .forEach(
            (nodeId, challenge) -> {
              if (challenge instanceof Inspectable node) {
                versions.inspectAllKeys(nodeId, node);
              }
            });
  }

  /** The first pass, which repeats the checks that Elle makes in a Maelstrom test. */
  private void checkLikeElle(
      Transactions transactions,
      InferredVersionOrder inferredOrder,
      RegisterReadCheck readCheck,
      Findings findings) {
    List<Transaction> readers =
        transactions.committed().stream().filter(Transaction::isOfMaelstrom).toList();
    readCheck.check(readers, findings);
    if (!models.allows(LOST_UPDATE)) {
      LostUpdateCheck.check(transactions, findings);
    }
    inferredOrder.cycle().ifPresent(cycle -> findings.add(CYCLIC_VERSIONS, cycle));

    // Elle derives edges only from the final writes of committed transactions.
    Dependencies dependencies = new Dependencies(transactions, models, Write::isInstalled);
    addExternalReads(readers, dependencies);
    inferredOrder.addTo(dependencies);
    OrderEdges.addRequired(transactions, dependencies.graph(), models);
    new CycleCheck(transactions, dependencies.graph(), models, findings).check();
  }

  /** The second pass, which uses everything that the simulator knows about the run. */
  private Findings checkBeyondElle(
      Transactions transactions,
      InferredVersionOrder inferredOrder,
      RegisterReadCheck readCheck,
      EndState endState) {
    ConsistencyModels sessionModels = models.withSessionOrder();
    Findings findings = new Findings(unused -> false, sessionModels::allows);
    List<Transaction> remainingReaders =
        transactions.committed().stream().filter(reader -> !reader.isOfMaelstrom()).toList();
    readCheck.check(remainingReaders, findings);

    Dependencies dependencies = new Dependencies(transactions, sessionModels, unused -> true);
    addExternalReads(transactions.committed(), dependencies);
    if (models.allowsInterleaving()) {
      transactions.committed().forEach(dependencies::addInterleavedReads);
    }
    if (!models.allowsWritesBeforeReads()) {
      inferredOrder.addTo(dependencies);
    }
    addObservedOrder(transactions, dependencies);
    Sessions sessions = new Sessions(transactions, endState);
    sessions.addEdgesTo(dependencies.graph());

    // The causal check and the final-read check add further ww edges, so cycles are checked last.
    CausalCheck causalCheck = new CausalCheck(transactions, sessions, dependencies, findings);
    int causallyChecked = 0;
    if (models.forbids(CAUSAL)) {
      causallyChecked = causalCheck.checkCausality();
    } else if (models.forbids(FRACTURED_READ)) {
      causalCheck.checkAtomicVisibility();
    }
    if (endState.expectsConvergence()) {
      new FinalReadCheck(transactions, dependencies, causalCheck, models, endState, findings)
          .check();
    }
    new CycleCheck(transactions, dependencies.graph(), sessionModels, findings).check();
    versions.violations().forEach(violation -> findings.add(violation.kind(), violation));

    findings.addFigure("keys", transactions.keyHistories().size());
    findings.addFigure("transactions", transactions.committed().size());
    findings.addFigure("ordered-versions", transactions.orderedWriteCount());
    findings.addFigure("causally-checked", causallyChecked);
    return findings;
  }

  private static void addExternalReads(List<Transaction> readers, Dependencies dependencies) {
    for (Transaction reader : readers) {
      reader.externalReads().forEach(read -> dependencies.addRead(reader, read));
    }
  }

  /** Adds the edges that follow from the version order that inspecting the nodes revealed. */
  private void addObservedOrder(Transactions transactions, Dependencies dependencies) {
    for (KeyHistory history : transactions.keyHistories()) {
      List<Write> order = history.versionOrder();
      for (int i = 1; i < order.size(); i++) {
        Write later = order.get(i);
        dependencies.addVersionOrder(
            later.key(), new Observation(TIMESTAMPS, order.get(i - 1).value(), later.value()));
      }
    }
    for (ObservedVersions.SupersededWrite write : versions.supersededWrites()) {
      dependencies.addVersionOrder(
          write.key(), new Observation(SUPERSEDED, write.value(), write.newerValue()));
    }
  }
}
