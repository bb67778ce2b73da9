/**
 * Explains a failed run by showing a witness, and never by guessing at the node's code.
 *
 * <p>Begin with {@link dev.glomers.explanation.Explainer}. It builds an {@link
 * dev.glomers.explanation.Explanation} from a {@link dev.glomers.explanation.Transcript} in these
 * steps:
 *
 * <ol>
 *   <li>{@code Symptom} chooses the gravest anomaly, and {@code Focus} finds its clients' calls and
 *       the value that it is about.
 *   <li>{@code StoreFacts}, {@code ValueFacts}, {@code ReplyFacts} and {@code TrafficFacts} check
 *       which facts hold around those calls.
 *   <li>{@code Slice} selects the few messages that led to the anomaly, and {@code Timeline} turns
 *       them and the faults that touched them into rows.
 *   <li>{@code Waits} adds the lines at which goroutines are blocked, and {@code Hints} at most one
 *       hint.
 * </ol>
 *
 * <p>No class here knows a workload. If a bug is explained badly, improve the slice or a fact for
 * all workloads, or let the checker's {@link dev.glomers.simulation.workload.Evidence} name more of
 * the operations involved. A fact keeps to three rules:
 *
 * <ol>
 *   <li>Its sentence says no more than the code has checked, so that a script can confirm it from
 *       the run's trace. Advice belongs in a hint.
 *   <li>It needs only the messages, and no source lines. It therefore holds for real processes, and
 *       the shrinker can preserve it without collecting stacks.
 *   <li>It never says that a message belongs to a request merely because one followed the other.
 * </ol>
 */
package dev.glomers.explanation;
