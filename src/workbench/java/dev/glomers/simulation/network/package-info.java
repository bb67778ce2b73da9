/**
 * The lowest layer of the simulator: time, randomness, message delivery and the trace of events. It
 * knows nodes, services and clients only by their IDs.
 *
 * <p>Begin with {@link dev.glomers.simulation.network.Clock}, the event loop that drives a run, and
 * {@link dev.glomers.simulation.network.Network}, which delivers messages as Maelstrom does. An
 * {@link dev.glomers.simulation.network.Outage} decides the fate of those for a node that is down.
 * To observe a run, implement {@link dev.glomers.simulation.network.Trace}.
 */
package dev.glomers.simulation.network;
