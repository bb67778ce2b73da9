/**
 * The public API of a deterministic simulator of Maelstrom. It runs nodes, clients, services, the
 * network, disks and faults on one thread and on a virtual clock, and derives all randomness from
 * one seed. The same seed therefore gives the same run, byte for byte.
 *
 * <h2>Where to begin</h2>
 *
 * <p>Read {@link dev.glomers.simulation.Simulation} to learn how to run a test, and then {@code
 * Execution} to see how a run proceeds. These are all the types of this package:
 *
 * <ul>
 *   <li><b>A whole test:</b> {@code Simulation} runs it, and {@link dev.glomers.simulation.Run} is
 *       the result. {@code Heal}, {@code Victims}, {@code Plan} and {@code Intervention} control
 *       its faults.
 *   <li><b>A scenario that a unit test scripts step by step:</b> {@link
 *       dev.glomers.simulation.TestCluster} and {@code TestReply}.
 *   <li><b>The nodes of both:</b> a {@link dev.glomers.simulation.NodeFactory} creates a challenge
 *       from its {@code Collaborators}, and a {@link dev.glomers.simulation.Wiring} does so by the
 *       rules of CDI.
 *   <li><b>Package-private:</b> {@code Execution} drives one run, in which {@code Startup} launches
 *       the nodes and {@code InterventionRunner} applies the interventions. {@code
 *       SimulatedPlatform} creates the nodes in this JVM, and {@code Caveats} limits the verdict if
 *       they use real time or threads.
 * </ul>
 *
 * <h2>Subpackages</h2>
 *
 * <p>{@code search} runs many simulations on top of this package. The others are below it:
 *
 * <ul>
 *   <li>{@code logging}: the logs of simulated nodes;
 *   <li>{@code limits}: the refusal of tests that are too large;
 *   <li>{@code check}: the verdict on a run;
 *   <li>{@code client}: the clients, which send the operations of a {@link
 *       dev.glomers.workload.Workload};
 *   <li>{@code fault}: the catalog of faults, and the nemesis that injects them;
 *   <li>{@code world}: nodes, disks, client connections and the checks of invariants;
 *   <li>{@code service}: Maelstrom's key-value stores and timestamp oracle;
 *   <li>{@code network}: the clock, message delivery and the trace.
 * </ul>
 *
 * <h2>Fidelity</h2>
 *
 * <p>A simulated node runs the same classes as a real node, wired as CDI wires them, and every
 * message is encoded and decoded as JSON. These details follow Maelstrom: the latencies, the
 * head-of-line blocking in each node's inbox, the shapes and timing of partitions, the stale reads
 * of {@code seq-kv}, the workloads and the counting of messages. With another {@link
 * dev.glomers.simulation.world.Platform}, the same code tests real processes on the real clock.
 *
 * <p>Each fault, link, node and operation has its own random generator, so removing one of them
 * from a run does not change the random draws of the others. The {@code Shrinker} of the package
 * {@code explanation} relies on this to reduce a failing run.
 */
package dev.glomers.simulation;
