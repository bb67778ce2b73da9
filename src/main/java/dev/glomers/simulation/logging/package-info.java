/**
 * Directs what a simulated node logs or prints to that node's log, instead of the terminal.
 *
 * <p>Begin with {@link NodeLog}, the log of one node. {@link LogCapture} intercepts the records of
 * the process's loggers, and {@link LogSettings} applies a part's {@code quarkus.log} properties.
 */
package dev.glomers.simulation.logging;
