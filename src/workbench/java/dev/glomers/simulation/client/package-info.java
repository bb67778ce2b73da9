/**
 * The simulated clients of a run. {@link dev.glomers.simulation.client.Clients} decides when an
 * operation is due and which worker thread runs it, as Jepsen does. Each thread has a {@code
 * ClientProcess}, which sends the operation to its node and records it in the history. The
 * operations themselves come from a {@link dev.glomers.workload.Workload}.
 */
package dev.glomers.simulation.client;
