/**
 * The two workloads whose state is a grow-only set, broadcast (challenge 3) and Maelstrom's {@code
 * g-set}, and the checker that they share.
 *
 * <p>{@code GrowOnlySetWorkload} generates the operations of both; its two subclasses supply the
 * message types. Begin with {@code SetChecker}, which declares the anomalies.
 */
package dev.glomers.workload.set;
