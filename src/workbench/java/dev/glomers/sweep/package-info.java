/**
 * The results of a <em>sweep</em>, which runs one test with many seeds. This package runs nothing
 * and prints nothing.
 *
 * <p>Begin with {@link dev.glomers.sweep.Sweep}, which accumulates the runs of one test into a
 * verdict. A {@link dev.glomers.sweep.SweepPlan} says how many seeds to run, and which {@link
 * dev.glomers.sweep.Shard} of them belongs to this machine. A {@link dev.glomers.sweep.SweepLine}
 * is the result of one run as JSON; users store these lines, so later versions must be able to read
 * them.
 */
package dev.glomers.sweep;
