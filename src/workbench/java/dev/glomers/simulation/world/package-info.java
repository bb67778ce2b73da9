/**
 * The participants of a run (nodes, their disks, services and client connections), and the checks
 * that watch them while the run is in progress.
 *
 * <p>Begin with {@link dev.glomers.simulation.world.World}, the environment that they all share,
 * and {@link dev.glomers.simulation.world.ServerNode}, the life cycle of a node. {@link
 * dev.glomers.simulation.world.SimulatedNode} runs a challenge inside this JVM. To test another
 * kind of node, implement {@link dev.glomers.simulation.world.Platform}.
 */
package dev.glomers.simulation.world;
