/**
 * The solutions to the Gossip Glomers challenges, and the application that runs one as a node.
 *
 * <p>The solutions are in {@code challenge}, and the simplest ones in {@code challenge.textbook}.
 * They are written against {@code runtime} and {@code protocol}, and the tuned ones share the
 * engines {@code gossip} and {@code consensus}. {@link dev.glomers.Main} starts the stdio loop of
 * {@code node}.
 *
 * <p>The package {@code part} defines the official tests, and all that runs them is in {@code
 * src/workbench}. The page {@code src/docs/architecture.md} has the full map.
 */
package dev.glomers;
