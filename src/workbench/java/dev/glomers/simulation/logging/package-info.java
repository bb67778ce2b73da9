/**
 * Directs what a simulated node logs or prints to that node's log, instead of the terminal. A real
 * node has a process and a stderr of its own, but simulated nodes share the loggers of one process.
 *
 * <p>Begin with {@link NodeLog}, the stderr of one node. A thread knows the log of the node whose
 * code it is running. A log record reaches that log in three steps:
 *
 * <ol>
 *   <li>{@link LogCapture} intercepts the process's loggers while a simulation runs. {@code
 *       LoggerTree} makes the changes to the loggers, and undoes them.
 *   <li>{@code NodeLogHandler} receives the record, and drops it unless the {@code LogSettings} of
 *       the node's part allow its level.
 *   <li>{@code RecordFormat} turns the record into lines that are the same in each run of a seed.
 * </ol>
 *
 * <p>Printed text takes a shorter way: the command line replaces {@code System.out} and {@code
 * System.err} by streams that call {@link NodeLog#print}.
 */
package dev.glomers.simulation.logging;
