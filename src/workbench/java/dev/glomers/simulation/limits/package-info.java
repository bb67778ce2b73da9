/**
 * Protects users from tests that are too large to finish. {@link
 * dev.glomers.simulation.limits.MemoryEstimate} predicts the heap that a run needs, and {@link
 * dev.glomers.simulation.limits.SizeLimits} refuses or warns of a test before it starts. The
 * performance limits of the official challenges are a different matter; see {@link
 * dev.glomers.part.Figures}.
 */
package dev.glomers.simulation.limits;
