/**
 * Tools that run a simulation many times to find bugs and to make them easy to understand.
 *
 * <p>{@link dev.glomers.simulation.search.Swarm} varies a test's settings from seed to seed, {@link
 * dev.glomers.simulation.search.Shrinker} reduces a failing run to a small one, and {@link
 * dev.glomers.simulation.search.DeterminismCheck} verifies that a seed reproduces its run.
 */
package dev.glomers.simulation.search;
