/**
 * The API that a challenge is written against.
 *
 * <p>A <em>challenge</em> is the program that every node of a cluster runs, such as a solution to
 * one of the Gossip Glomers exercises. A challenge never touches a thread, a clock, a file or
 * stdin. It receives the collaborators below instead, so the same class runs as a real process
 * under Maelstrom (the test harness of the exercises), in the deterministic simulator and in the
 * browser.
 *
 * <h2>The API of a challenge</h2>
 *
 * <p>Begin with {@link Challenge} and the {@link Cluster} that it starts in, and then read:
 *
 * <ul>
 *   <li>{@link Handlers}, to receive messages and reply to requests;
 *   <li>{@link MessageBus}, to send messages and make RPCs;
 *   <li>{@link Stages}, to continue once several RPCs have completed;
 *   <li>{@link Scheduler}, for time, timers and randomness;
 *   <li>{@link KvClient} and its qualifier {@link Store}, to use Maelstrom's key-value stores;
 *   <li>{@link Storage} and {@link GroupCommit}, with {@link Durability} and {@link
 *       StorageException}, to keep state across a crash;
 *   <li>{@link Observed}, {@link Invariants} and {@link Inspectable}, to let the simulator check
 *       and display a node's internal state.
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * <p>All handlers and timers of a node run on its event loop, one at a time, and the stages of
 * requests and writes complete there. A challenge without threads of its own therefore needs no
 * locks. A challenge with threads cannot be simulated, but a real process gives it this contract:
 *
 * <ul>
 *   <li>Any thread may call {@link MessageBus}, {@link KvClient}, {@link Scheduler}, {@link
 *       Storage} and {@link Stages}, cancel a timer, and complete a handler's stage.
 *   <li>A message or a journal record has the content that it had at the time of the call, in every
 *       retry too. Messages leave the node in the order of the calls.
 *   <li>Only the event loop may call {@link Handlers}, {@link GroupCommit}, {@link Invariants} and
 *       {@link MessageBus#tookAtMost}, which work on the loop's own state. Another thread passes
 *       such a call to {@code scheduler.after(Duration.ZERO, task)}.
 * </ul>
 *
 * <h2>Failures</h2>
 *
 * <p>The node continues after an exception in a handler, a timer or a stage's callback, and logs
 * the first exception of each line. An {@link Error} on the event loop ends the node with status 2,
 * even if a handler's stage or a stage of the runtime has caught that error.
 *
 * <h2>Outside the API</h2>
 *
 * <p>{@link Deferred} is a helper of this project's engines and solutions. The subpackage {@code
 * host} runs a challenge, and {@code watchdog} detects its bugs. All three may change in any
 * release.
 */
package dev.glomers.runtime;
