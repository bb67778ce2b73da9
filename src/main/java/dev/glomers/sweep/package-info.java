/**
 * Runs a test with many seeds, and collects, prints and stores the results.
 *
 * <p>Begin with {@link dev.glomers.sweep.Sweep}, which accumulates the results of one test.
 * {@link dev.glomers.sweep.Workers} runs the seeds in parallel, {@link
 * dev.glomers.sweep.Shard} divides them among machines, and {@link
 * dev.glomers.output.report.SweepReport} prints the results for people. {@link
 * dev.glomers.sweep.SweepLine} and {@link dev.glomers.sweep.SavedFailure} are JSON formats
 * that users store, so later versions must be able to read them.
 *
 * <p>All output for people fits the terminal. {@link dev.glomers.output.terminal.Layout} wraps text, and
 * {@link dev.glomers.output.terminal.CommandLayout} wraps the commands that the user may copy.
 */
package dev.glomers.sweep;
