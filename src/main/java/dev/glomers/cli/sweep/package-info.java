/**
 * Runs a test with many seeds, and collects, prints and stores the results.
 *
 * <p>Begin with {@link dev.glomers.cli.sweep.Sweep}, which accumulates the results of one test.
 * {@link dev.glomers.cli.sweep.Workers} runs the seeds in parallel, {@link
 * dev.glomers.cli.sweep.Shard} divides them among machines, and {@link
 * dev.glomers.cli.sweep.SweepReport} prints the results for people. {@link
 * dev.glomers.cli.sweep.SweepLine} and {@link dev.glomers.cli.sweep.SavedFailure} are JSON formats
 * that users store, so later versions must be able to read them.
 *
 * <p>All output for people fits the terminal. {@link dev.glomers.cli.sweep.Layout} wraps text, and
 * {@link dev.glomers.cli.sweep.CommandLayout} wraps the commands that the user may copy.
 */
package dev.glomers.cli.sweep;
