/**
 * Writes a run as text. {@link dev.glomers.report.TextTimeline} lists the events of a short run for
 * a person at a terminal, and {@link dev.glomers.report.JepsenHistory} exports the clients'
 * operations for Jepsen's checkers.
 */
package dev.glomers.report;
