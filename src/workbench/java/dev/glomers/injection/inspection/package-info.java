/**
 * Finds the places where a user's challenge would behave differently in the simulator than in a
 * process of its own: static fields, which nodes in one JVM share, and uses of the real clock or of
 * other threads. No run can show these differences, so this package reads the class files. A
 * finding never stops a challenge from running. It becomes a {@link Caveat} on the verdict.
 *
 * <p>Begin with {@link Inspection}. It asks {@code ReachableCode} for the calls and static fields
 * that a node can reach in the {@link UserClasses}. {@link UnsimulatedApi} then lists the calls
 * that are caveats, and {@code StaticState} tells the fields that can hold state from constants.
 */
package dev.glomers.injection.inspection;
