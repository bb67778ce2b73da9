/**
 * The API that a challenge is written against, and the small runtime that implements it.
 *
 * <p>A <em>challenge</em> is the program that every node of a cluster runs, such as a solution to
 * one of the Gossip Glomers exercises. A challenge never touches a thread, a clock, a file or
 * stdin. It receives the collaborators below instead, so the same class runs as a real process
 * under Maelstrom (the test harness of the exercises), in the deterministic simulator and in the
 * browser.
 *
 * <h2>Writing a challenge</h2>
 *
 * <p>Begin with {@link Challenge}, and then read:
 *
 * <ul>
 *   <li>{@link Handlers}, to receive messages and reply to requests;
 *   <li>{@link MessageBus}, to send messages and make RPCs;
 *   <li>{@link Stages}, to continue once several RPCs have completed;
 *   <li>{@link Scheduler}, for time, timers and randomness;
 *   <li>{@link KvClient}, to use Maelstrom's key-value stores;
 *   <li>{@link Storage} and {@link GroupCommit}, to keep state across a crash;
 *   <li>{@link Observed} and {@link Invariants}, to let the simulator check and display a node's
 *       internal state.
 * </ul>
 *
 * <h2>Hosting a challenge</h2>
 *
 * <p>{@link Node} dispatches incoming messages to a challenge, and {@link Messenger} sends the
 * outgoing ones through a {@link Transport}. The real process and the simulator both use these
 * classes, and find a challenge's bugs with {@link Watchdog}, {@link NodeBug}, {@link NodeStack}
 * and {@link WrongResults}. All of them are internal, and a challenge does not need them.
 *
 * <p>{@code TsoClient} and the qualifiers {@code SeqKv}, {@code LinKv} and {@code LwwKv} are
 * deprecated, and remain for released programs. {@link Store} replaces those qualifiers.
 */
package dev.glomers.runtime;
