/**
 * Finds the places where a user's challenge would behave differently in the simulator than in a
 * process of its own: static fields, which nodes in one JVM share, and uses of the real clock or of
 * other threads. No run can show these differences, so this package reads the class files.
 *
 * <p>{@link dev.glomers.simulation.inspection.Inspection} is the entry point. A finding never stops
 * a challenge from running. It becomes a {@link dev.glomers.simulation.inspection.Caveat} on the
 * verdict.
 */
package dev.glomers.simulation.inspection;
