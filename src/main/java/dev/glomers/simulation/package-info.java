/**
 * The public API of a deterministic simulator of Maelstrom. It runs nodes, clients, services, the
 * network, disks and faults on one thread and on a virtual clock, and derives all randomness from
 * one seed. The same seed therefore gives the same run, byte for byte.
 *
 * <h2>This package</h2>
 *
 * <ul>
 *   <li>Begin with {@link dev.glomers.simulation.Simulation}, which runs a whole test, and {@link
 *       dev.glomers.simulation.Run}, its result. {@code Heal}, {@code Victims}, {@code Plan} and
 *       {@code Intervention} control the faults of a simulation.
 *   <li>{@link dev.glomers.simulation.TestCluster} and {@code TestReply} are for unit tests that
 *       script a scenario step by step.
 *   <li>Both get their nodes from a {@link dev.glomers.simulation.NodeFactory}, which receives the
 *       {@code Collaborators}, or from a {@link dev.glomers.simulation.Wiring}.
 *   <li>The package-private classes connect that API to the subpackages. To see how a run proceeds,
 *       read {@code Execution}.
 *   <li>{@code Clock}, {@code Packet}, {@code Platform}, {@code ServerNode}, {@code Trace} and
 *       {@code World} are deprecated. They and {@code PlatformAdapter} exist only so that programs
 *       written for release bb1b943 keep working, which is also why they cannot leave this package.
 *       The classes of the same names in {@code network} and {@code world} replace them.
 * </ul>
 *
 * <h2>Subpackages</h2>
 *
 * <p>{@code search} runs many simulations on top of this package. The others are below it:
 *
 * <ul>
 *   <li>{@code injection}, {@code inspection} and {@code logging}: CDI and logging for simulated
 *       nodes, and the search of a challenge for static state, real time and threads;
 *   <li>{@code limits}: the refusal of tests that are too large;
 *   <li>{@code check}: the verdict on a run;
 *   <li>{@code client}: the clients, which send the operations of a {@link
 *       dev.glomers.workload.Workload};
 *   <li>{@code fault}: the catalog of faults, and the nemesis that injects them;
 *   <li>{@code world}: nodes, disks, client connections and the checks of invariants;
 *   <li>{@code service}: Maelstrom's key-value stores and timestamp oracle;
 *   <li>{@code network}: the clock, message delivery and the trace;
 *   <li>{@code evidence}: the anomalies that can occur in any workload;
 *   <li>{@code workload}: the types in which a run reports its history and its anomalies.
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
 * from a run does not change the random draws of the others. {@link
 * dev.glomers.simulation.search.Shrinker} relies on this to reduce a failing run.
 */
package dev.glomers.simulation;
