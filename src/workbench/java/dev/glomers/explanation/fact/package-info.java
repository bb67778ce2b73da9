/**
 * The statements that an explanation makes about a run. Begin with {@link
 * dev.glomers.explanation.fact.Fact.Kind}, which lists them. {@link
 * dev.glomers.explanation.fact.Facts} runs the four classes that check them: for failed requests,
 * for the key-value stores, for the anomaly's value and for the traffic as a whole.
 *
 * <p>A fact keeps to three rules:
 *
 * <ol>
 *   <li>Its sentence says no more than the code has checked, so that a script can confirm it from
 *       the run's trace. Advice belongs in a hint.
 *   <li>It needs only the messages, and no source lines. It therefore holds for real processes, and
 *       the shrinker can preserve it without collecting stacks.
 *   <li>It never says that a message belongs to a request merely because one followed the other.
 * </ol>
 */
package dev.glomers.explanation.fact;
