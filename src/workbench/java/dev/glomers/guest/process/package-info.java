/**
 * Runs each node as an operating-system process. Time is real, but the network, the clients, the
 * faults and the checkers are the simulation's, and run on its single thread. Begin with {@link
 * dev.glomers.guest.process.ProcessPlatform}, which creates a {@code ProcessNode} for each node.
 *
 * <p>A stuck process must not block the simulation's thread, so other threads do everything that
 * can wait. For each incarnation, a {@code ProcessTree} starts the process and sends it signals,
 * and a {@code StdinWriter}, a {@code StdoutReader} and a {@code StderrReader} each serve one pipe.
 * They report back by posting tasks to the simulation's clock.
 *
 * <p>The package knows no language. A {@link dev.glomers.guest.process.ProcessLanguage} tells it
 * how to read a program's stacks.
 */
package dev.glomers.guest.process;
