/**
 * Explains a failed run by showing a witness, and never by guessing at the node's code.
 *
 * <h2>An example, and its terms</h2>
 *
 * <p>A background goroutine of this counter never releases a lock. The explanation is abridged, and
 * the notes on the right are not part of it:
 *
 * <pre>
 * unanswered: n0 timed out on add delta=1 after 5000 ms             headline
 *
 *  0.103 s  c2 → n0 read
 *           ...
 *  0.112 s  c3 → n0 add delta=3 NO REPLY (1)                        cited by fact 1
 * 15.113 s  c5 → n0 add delta=1 NO REPLY                            the call of the focus
 *
 * (1) From 0.112 s on, n0 received 2 add requests from clients      fact
 *     and replied to none.
 * At the end, n0 has 2 goroutines waiting for a lock.  main.go:63   wait
 *
 * Hint: Look for a path that keeps the lock: ...                    hint
 * </pre>
 *
 * <ul>
 *   <li>The <i>focus</i> is the part of the run that the anomaly is about: the clients' calls that
 *       the checker names, their key and value, and the messages until those calls end. Here the
 *       checker names the add that timed out.
 *   <li>A <i>fact</i> is a numbered statement that has been checked on the recorded messages. A
 *       <i>hint</i> is only advice, and {@code FactHints} says when a fact justifies one.
 *   <li>A <i>lead</i> is a message that a node handled just before it crashed or broke the
 *       protocol.
 *   <li>The <i>slice</i> is the set of messages that are shown, one in each row: the calls of the
 *       focus, the leads, the messages that facts cite, all calls of a small run, and related
 *       messages while there is room.
 * </ul>
 *
 * <h2>The steps</h2>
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
 *       BackgroundWork}. {@code Timeline} turns them into rows, and adds the {@code FaultRows}.
 *       Replays find the {@code NeededFault} and the {@code NeededPreemption}.
 *   <li>{@code Waits} adds the lines at which goroutines are blocked, and {@code Hints} at most one
 *       hint. A caller may add the text of the cited lines with {@code SourceFiles}.
 * </ol>
 *
 * <p>A short run is easier to explain, so {@link dev.glomers.explanation.Shrinker} first reduces a
 * failing run to a small one with the same anomaly and facts.
 *
 * <p>Neither the slice nor a fact depends on a particular workload. If a bug is explained badly,
 * improve the slice or a fact for all workloads, or let the checker's {@link
 * dev.glomers.history.Evidence} name more of the operations involved.
 */
package dev.glomers.explanation;
