/**
 * Maelstrom's {@code lin-kv} workload, a linearizable key-value store, and its checker.
 *
 * <p>{@link dev.glomers.workload.linkv.LinKvWorkload} generates the operations. Begin with {@code
 * LinKvChecker}, which treats each key as a register of its own and defines the anomalies. {@code
 * RegisterOperation} is the sequential specification of a register, and {@code Linearizer} searches
 * for an order of the operations that satisfies it.
 */
package dev.glomers.workload.linkv;
