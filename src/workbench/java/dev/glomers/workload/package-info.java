/**
 * The operations that simulated clients perform, and the checkers that verify the results. This
 * package has the interfaces and the shared helpers, and each workload has a subpackage. The
 * subpackage {@code evidence} has the anomalies that can occur in any workload. Begin with {@link
 * dev.glomers.workload.Workload}, and then read the smallest workload, {@link
 * dev.glomers.workload.echo}.
 *
 * <p>A workload generates operations with the same distribution as Maelstrom. A {@link
 * dev.glomers.workload.Client} turns each operation into requests on a {@link
 * dev.glomers.workload.Connection}, and the replies into a result. The {@link
 * dev.glomers.history.History} records each invocation and completion with its time. After the run,
 * a {@link dev.glomers.workload.Checker} searches the history for anomalies:
 *
 * <pre>{@code
 * workload -> operation -> client -> connection -> ok | fail | info
 *                 |                                     |
 *                 +-------------> history <-------------+
 *                                    |
 *                    end state -> checker -> findings: anomalies and figures
 * }</pre>
 *
 * <p>Each checker declares its {@linkplain dev.glomers.workload.AnomalyKind kinds of anomalies} in
 * an {@link dev.glomers.workload.AnomalyCatalog}. To add a kind, declare it there and report it
 * from the checker. Add a history that has the anomaly to {@code anomaly-examples.md}, plant the
 * bug in the workload's fixture, such as {@code EchoBugs}, and find a seed for it.
 *
 * <p>To add a workload, copy the package of {@code EchoWorkload}, and register its {@code
 * WorkloadType} in {@code Workloads}. Its checker may require convergence only where {@code
 * EndState.isAtCoreNode} is true. Then add its anomalies, list its planted bugs in {@code
 * PlantedBugsTest}, and add a challenge that solves it, as {@code src/docs/contributing.md} says.
 */
package dev.glomers.workload;
