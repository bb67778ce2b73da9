/**
 * Explains wrong results of transactions on registers and lists. Begin with {@code
 * TransactionRules}.
 */
package dev.glomers.simulation.diagnosis.transaction;
