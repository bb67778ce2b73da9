/**
 * The statements that an explanation makes about a run. Begin with {@link
 * dev.glomers.explanation.fact.Fact.Kind}, which lists them. {@link
 * dev.glomers.explanation.fact.Facts} runs the four classes that check them: for failed requests,
 * for the key-value stores, for the anomaly's value and for the traffic as a whole.
 *
 * <p>A fact keeps to five rules:
 *
 * <ol>
 *   <li>It is tied to the anomaly. A true statement about a harmless message, such as the release
 *       of a lock, leads the reader away from the bug. Without a tie, the rows speak for
 *       themselves.
 *   <li>Its sentence says no more than the code has checked, so that a script can confirm it from
 *       the run's trace. Advice belongs in a hint.
 *   <li>It needs only the messages, and no source lines. It therefore holds for real processes, and
 *       the shrinker can preserve it without collecting stacks.
 *   <li>It never takes a message for part of a request merely because one followed the other. One
 *       of them must repeat the content of the other.
 *   <li>It never takes a number for the anomaly's value merely because the two are equal. {@link
 *       dev.glomers.explanation.focus.ValuePath#isCertainIn} decides that. A message that a node
 *       got before its kill needs only the number beside its key, because the fact about the kill
 *       does not say what that message contained.
 * </ol>
 */
package dev.glomers.explanation.fact;
