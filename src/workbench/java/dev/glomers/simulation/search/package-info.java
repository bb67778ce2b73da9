/**
 * Tools that run a simulation many times to find bugs.
 *
 * <p>{@link dev.glomers.simulation.search.Swarm} varies a test's settings from seed to seed, and
 * {@link dev.glomers.simulation.search.DeterminismCheck} verifies that a seed reproduces its run.
 * {@link dev.glomers.simulation.search.NeededPreemption} finds the switch behind a race.
 */
package dev.glomers.simulation.search;
