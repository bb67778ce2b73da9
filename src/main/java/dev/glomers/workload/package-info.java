/**
 * The operations that simulated clients perform, and the checkers that verify the results. Begin
 * with {@link dev.glomers.workload.Workload}, and then read {@link
 * dev.glomers.workload.uniqueids.UniqueIdsWorkload}, a complete workload with its checker.
 *
 * <p>A workload generates operations with the same distribution as Maelstrom. A {@link
 * dev.glomers.workload.Client} turns each operation into requests on a {@link
 * dev.glomers.workload.Connection}, and the replies into a result. The {@link
 * dev.glomers.simulation.workload.History} records each invocation and completion with its time.
 * After the run, a {@link dev.glomers.workload.Checker} searches the history for anomalies, each of
 * which carries its {@link dev.glomers.simulation.workload.Evidence}:
 *
 * <pre>{@code
 * workload -> operation -> client -> connection -> ok | fail | info
 *                 |                                     |
 *                 +-------------> history <-------------+
 *                                    |
 *                    end state -> checker -> findings: anomalies and figures
 * }</pre>
 *
 * <p>This package also holds the small workloads: echo, unique ids and counters. The other
 * workloads have subpackages. To add a workload:
 *
 * <ol>
 *   <li>Implement {@code Workload} and {@code Checker}, and register the workload in {@link
 *       dev.glomers.workload.catalog.Workloads}.
 *   <li>Keep the checks of safety apart from the checks of convergence. If {@link
 *       dev.glomers.workload.EndState#expectsConvergence} is false, the faults never ended, and
 *       missing values may still arrive.
 *   <li>For each guarantee, add a test with a node that violates it, to show that the checker
 *       detects the violation.
 * </ol>
 */
package dev.glomers.workload;
