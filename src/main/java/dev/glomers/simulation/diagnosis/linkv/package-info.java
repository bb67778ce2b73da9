/**
 * Explains histories that are not linearizable, and the broken rules of Raft behind them. Begin
 * with {@code RegisterRules} for wrong data, and with {@code RaftRules} for failed operations.
 */
package dev.glomers.simulation.diagnosis.linkv;
