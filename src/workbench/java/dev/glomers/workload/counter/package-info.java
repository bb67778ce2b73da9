/**
 * The workload of challenge 4, {@code g-counter}, and Maelstrom's {@code pn-counter}. {@link
 * CounterWorkload} generates adds and reads. Begin with {@link CounterChecker}, which declares the
 * anomalies and compares the final reads with the {@code PossibleSums}.
 */
package dev.glomers.workload.counter;
