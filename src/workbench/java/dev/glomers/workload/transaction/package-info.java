/**
 * The code that Maelstrom's two transactional workloads, {@code txn-rw-register} and {@code
 * txn-list-append}, share: their requests and the checks that apply to both.
 *
 * <p>The checks follow Adya's definitions of isolation and the method of Elle, the checker that
 * Maelstrom uses. A transaction is a list of micro-operations ({@link KeyAccess}). Every write to a
 * key has a different value, so the result of a read identifies the transaction that wrote it.
 * These facts, together with the version order of each key, give a graph of dependencies between
 * the transactions. A cycle in that graph proves that no serial order explains the history.
 *
 * <p>Read the classes in this order:
 *
 * <ol>
 *   <li>{@link TransactionWorkload} generates the {@link Txn} requests.
 *   <li>{@link TransactionAnomalies} declares what can be wrong, and {@link ConsistencyModels} what
 *       a test forbids.
 *   <li>{@link Transactions} indexes the history by key and value.
 *   <li>{@link WriterCheck} and {@link LostUpdateCheck} find the anomalies that need no graph.
 *   <li>{@link Dependencies} and {@link OrderEdges} build the {@link DependencyGraph}.
 *   <li>{@link CycleCheck} reports the cycles that the consistency models forbid.
 * </ol>
 *
 * @see <a href="https://pmg.csail.mit.edu/papers/adya-phd.pdf">Adya: Weak Consistency</a>
 * @see <a href="https://doi.org/10.14778/3430915.3430918">Kingsbury, Alvaro: Elle</a>
 */
package dev.glomers.workload.transaction;
