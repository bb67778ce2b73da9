/**
 * Protects users from tests that are too large to finish. The only class, {@link
 * dev.glomers.limits.SizeLimits}, is shared by the command line and the visualizer. The performance
 * limits of the official challenges are a different matter; see {@link dev.glomers.part.Figures}.
 */
package dev.glomers.limits;
