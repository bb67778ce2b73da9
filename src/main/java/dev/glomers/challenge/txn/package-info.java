/**
 * The solution to challenge 6: totally available transactions over replicated registers.
 *
 * <p>Begin with {@link dev.glomers.challenge.txn.Txn}, which explains the algorithm and the
 * anomalies that it rules out. {@code LwwRegisters} holds a node's state and runs the transactions.
 */
package dev.glomers.challenge.txn;
