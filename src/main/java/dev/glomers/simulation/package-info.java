/**
 * A deterministic simulator of Maelstrom. It runs nodes, clients, services, the network, disks and
 * faults on one thread and on a virtual clock, and derives all randomness from one seed. The same
 * seed therefore gives the same run, byte for byte.
 *
 * <p>Begin with {@link dev.glomers.simulation.Simulation}, which runs a whole test, and {@link
 * dev.glomers.simulation.Run}, its result. {@link dev.glomers.simulation.TestCluster} is for unit
 * tests that script a scenario step by step. To see how a run proceeds, read {@code Execution}.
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
 *
 * <h2>Packages</h2>
 *
 * <p>This package is the public API. The package {@code search} runs many simulations on top of it,
 * and the package {@code dev.glomers.explanation} explains failed runs. Each of the following
 * packages depends only on packages that are listed after it:
 *
 * <ul>
 *   <li>{@code injection}: the replacement for CDI, which gives each incarnation its own beans;
 *   <li>{@code inspection}: the search of a challenge for static state, real time and threads;
 *   <li>{@code fault}: the catalog of faults, and the nemesis that injects them;
 *   <li>{@code world}: nodes, disks, client connections and the checks of invariants;
 *   <li>{@code service}: Maelstrom's key-value stores and timestamp oracle;
 *   <li>{@code network}: the clock, message delivery and the trace;
 *   <li>{@code evidence}: the data of the anomalies that can occur in any workload;
 *   <li>{@code workload}: the clients' operations, and the checkers of their history.
 * </ul>
 *
 * <h2>Faults</h2>
 *
 * <ul>
 *   <li>From Maelstrom: {@code partition}, {@code kill} and {@code pause}. Its release 0.2.4 has
 *       only {@code partition}.
 *   <li>Network and time: {@code one-way} partitions, message {@code loss}, {@code duplication} and
 *       {@code reordering}, {@code latency} spikes and {@code clock} jumps.
 *   <li>Services: {@code slow-services} and {@code service-loss}.
 *   <li>Disks, for nodes that keep a journal: {@code slow-disk}, {@code failing-sync}, {@code
 *       full-disk} and {@code damaged-record}. The last one corrupts a record of a node that is
 *       killed. If that record was durable, the node can never start again, and the run does not
 *       check convergence.
 * </ul>
 *
 * <p>Any faults can be combined. A run reports the faults that had no effect, because it proves
 * nothing about them. {@link dev.glomers.simulation.Victims} selects the nodes that may be killed,
 * and {@link dev.glomers.simulation.Heal} the nodes for which the faults end.
 *
 * <h2>Checks</h2>
 *
 * <p>The checkers find the anomalies that Jepsen's checkers find, and more. Each anomaly records
 * whether Maelstrom would find it too. After the faults have ended, every node must answer every
 * type of request, the final reads of all nodes must agree and contain everything that was
 * acknowledged or read earlier, and no refused write may be visible. Committed offsets, and the
 * causality and convergence of transactions, are checked too. The result of a run lists the checks
 * that were skipped, with the reasons.
 *
 * <p>The invariants that a challenge states about itself ({@link dev.glomers.runtime.Observed}) are
 * checked after each event of a node, and the expensive ones after every 64th event. A broken
 * invariant ends the run.
 */
package dev.glomers.simulation;
