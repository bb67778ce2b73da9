package dev.glomers.simulation.workload.txn;

import static dev.glomers.simulation.workload.transaction.Transactions.NOBODY;

import dev.glomers.runtime.Inspectable;
import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.workload.transaction.CycleCheck;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.LostUpdateCheck;
import dev.glomers.simulation.workload.transaction.Transactions;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;

/**
 * Checks that transactions satisfy their consistency models: first what elle finds of them, and
 * then, with all that is known, what it misses. The anomalies have the names of Adya and of
 * Jepsen's elle:
 *
 * <ul>
 *   <li>{@code internal}, {@code future-read}: a transaction does not see its own writes, sees a
 *       key change, or sees what it writes later;
 *   <li>{@code G1a}, {@code G1b}: it reads a write of an aborted transaction, or one that its own
 *       writer overwrote; {@code never-written}: a value that nobody wrote;
 *   <li>{@code lost-update}: two transactions read the same value and both overwrote it; {@code
 *       cyclic-versions}: each of some transactions overwrote what another of them wrote;
 *   <li>cycles, see {@link CycleCheck};
 *   <li>{@code fractured-read}: it reads one write of another transaction, and an older value of
 *       another key that this transaction wrote too; {@code read-your-writes}, {@code causal}: it
 *       reads a value older than one that the same client wrote, or that came before in the causal
 *       order;
 *   <li>{@code lost-write}, {@code diverged}: the final reads lack a write, or differ.
 * </ul>
 *
 * <p>A node that waits neither for other nodes nor for a disk loses its last transactions when it
 * is killed. So for causal consistency the kill ends the sessions of its clients, and a write may
 * be lost if it was seen only at nodes that were killed afterwards.
 *
 * <p>The order of a key's versions is the nodes' own, see {@link ObservedVersions}; elle has to guess it.
 * If nodes do not show their versions, some facts are known: what elle infers, see {@link
 * InferredVersionOrder}; the version that the final reads find comes last; and, if the transactions must be
 * causally consistent, a write comes after every version that is causally before it, and so does
 * the version that a read finds.
 *
 * @see <a href="https://doi.org/10.4230/LIPIcs.CONCUR.2015.58">Cerone, Bernardi, Gotsman: A
 *     Framework for Transactional Consistency Models with Atomic Visibility</a>
 * @see <a href="https://doi.org/10.1145/3009837.3009888">Bouajjani, Enea, Guerraoui, Hamza: On
 *     Verifying Causal Consistency</a>, which calls this causal convergence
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
    if (!endState.nodes().values().stream().allMatch(Inspectable.class::isInstance)) {
      findings.skip(SkippedCheck.Simple.VERSIONS_NOT_INSPECTABLE);
    }
    endState.nodes().forEach(versions::seeAll);
    Transactions txns = new Transactions(history.operations(), versions::order);
    IntPredicate isOfMaelstrom = txns::isOfMaelstrom;
    new RegisterReadCheck(txns, findings).check(isOfMaelstrom);
    if (!models.allows("lost-update")) {
      LostUpdateCheck.check(txns, findings);
    }
    InferredVersionOrder order = new InferredVersionOrder(txns, findings);
    checkAsElle(txns, order.infer(models, isOfMaelstrom, lastWriters(txns)), findings);
    Findings ours = new Findings(kind -> false, models.inSessions()::allows);
    new RegisterReadCheck(txns, ours).check(isOfMaelstrom.negate());
    check(txns, order.infer(models.inSessions(), number -> true, txns::writer), endState, ours);
    findings.addMissing(ours);
    // Under the stronger models, any wrong read may close a cycle in a run of Maelstrom's own.
    boolean mayCloseCycle = models.forbids("lost-update") && !findings.anomalies().isEmpty();
    if (mayCloseCycle || !txns.hasReadDependency()) {
      findings.predict(MaelstromVerdict.UNKNOWN);
    }
    return findings;
  }

  /** For elle only the last write counts that a successful transaction makes of a key. */
  private static IntBinaryOperator lastWriters(Transactions txns) {
    return (key, value) -> {
      int writer = txns.writer(key, value);
      return writer != NOBODY && txns.isOk(writer) && !txns.isIntermediate(key, value)
          ? writer
          : NOBODY;
    };
  }

  private void checkAsElle(Transactions txns, Dependencies dependencies, Findings findings) {
    CycleCheck cycles = new CycleCheck(txns, dependencies.graph(), models, findings);
    cycles.addOrder();
    cycles.check();
  }

  private void check(
      Transactions txns, Dependencies dependencies, EndState endState, Findings findings) {
    for (int key = 0; key < txns.keys(); key++) {
      int[] order = txns.order(key);
      for (int i = 1; i < order.length; i++) {
        dependencies.addOrder(key, order[i - 1], order[i]);
      }
    }
    versions
        .superseded()
        .forEach(each -> dependencies.addOrder(each.key(), each.value(), each.by()));
    CausalCheck causality = new CausalCheck(txns, dependencies, endState, findings);
    causality.addSessions();
    int causallyChecked = 0;
    if (models.forbids("causal")) {
      causallyChecked = causality.check();
    } else if (models.forbids("fractured-read")) {
      causality.checkAtomicity();
    }
    if (endState.converged()) {
      new FinalReadCheck(txns, dependencies, causality, endState, findings).check();
    }
    new CycleCheck(txns, dependencies.graph(), models.inSessions(), findings).check();
    versions.strange().forEach(each -> findings.add(each.kind(), each::words));
    findings.figure("keys", txns.keys());
    findings.figure("transactions", txns.successful().length);
    findings.figure("ordered-versions", txns.ordered());
    findings.figure("causally-checked", causallyChecked);
  }
}
