/**
 * Writes a run as text. {@link dev.glomers.report.JepsenHistory} exports the clients' operations
 * for Jepsen's checkers.
 */
package dev.glomers.report;
