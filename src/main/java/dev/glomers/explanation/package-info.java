/**
 * Explains a failed run by showing a witness, and never by guessing at the node's code.
 *
 * <p>Begin with {@link dev.glomers.explanation.Explainer}. It builds the {@link
 * dev.glomers.explanation.Explanation} of a run's gravest anomaly in these steps, each of which
 * uses only the earlier ones:
 *
 * <ol>
 *   <li>The package {@code recording} keeps the run's messages, and links replies to requests.
 *   <li>The package {@code focus} finds the clients' calls and the value that the anomaly is about.
 *   <li>The package {@code fact} checks which facts hold around those calls.
 *   <li>{@code Slice} selects the few messages that led to the anomaly, with examples from {@code
 *       BackgroundWork}. {@code Timeline} turns them and the faults that touched them into rows.
 *   <li>{@code Waits} adds the lines at which goroutines are blocked, and {@code Hints} at most one
 *       hint. A caller may add the text of the cited lines with {@code SourceFiles}.
 * </ol>
 *
 * <p>No class here knows a workload. If a bug is explained badly, improve the slice or a fact for
 * all workloads, or let the checker's {@link dev.glomers.simulation.workload.Evidence} name more of
 * the operations involved.
 */
package dev.glomers.explanation;
