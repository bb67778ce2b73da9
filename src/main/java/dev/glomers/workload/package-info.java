/**
 * The operations that simulated clients perform, and the checkers that verify the results. This
 * package has the interfaces and the shared helpers, and each workload has a subpackage. Begin with
 * {@link dev.glomers.workload.Workload}, and then read the smallest workload, {@link
 * dev.glomers.workload.echo}.
 *
 * <p>A workload generates operations with the same distribution as Maelstrom. A {@link
 * dev.glomers.workload.Client} turns each operation into requests on a {@link
 * dev.glomers.workload.Connection}, and the replies into a result. The {@link
 * dev.glomers.simulation.workload.History} records each invocation and completion with its time.
 * After the run, a {@link dev.glomers.workload.Checker} searches the history for anomalies:
 *
 * <pre>{@code
 * workload -> operation -> client -> connection -> ok | fail | info
 *                 |                                     |
 *                 +-------------> history <-------------+
 *                                    |
 *                    end state -> checker -> findings: anomalies and figures
 * }</pre>
 *
 * <h2>Add a kind of anomaly</h2>
 *
 * <ol>
 *   <li>Declare an {@link dev.glomers.workload.AnomalyKind} in the {@link
 *       dev.glomers.workload.AnomalyCatalog} of the checker. Report it with {@link
 *       dev.glomers.workload.Findings#add}, together with a record that implements {@link
 *       dev.glomers.simulation.workload.Evidence}. If {@link
 *       dev.glomers.workload.EndState#expectsConvergence} is false, the faults never ended, and a
 *       missing value may still arrive.
 *   <li>Add a history that has the anomaly to {@code src/test/resources/anomaly-examples.md}.
 *       {@code AnomaliesReferenceTest} runs it through the checker, and regenerates the manual's
 *       page with {@code -Dmanual.update}.
 * </ol>
 *
 * <h2>Add a workload</h2>
 *
 * <p>Implement {@code Workload} and {@code Checker} in a new subpackage, and register them in
 * {@link dev.glomers.workload.catalog.Workloads}. Add an example of each kind of anomaly, and a
 * node that violates each guarantee to {@code PlantedBugsTest}.
 */
package dev.glomers.workload;
