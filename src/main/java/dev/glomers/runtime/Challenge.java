package dev.glomers.runtime;

/**
 * The program that every node of a cluster runs: a set of message handlers and the state that they
 * share. This challenge solves the echo exercise:
 *
 * <pre>{@code
 * @Singleton
 * @Named("my-echo") // Selected by the property glomers.challenge=my-echo
 * public class MyEcho implements Challenge {
 *   record Echo(String echo) {}
 *
 *   record EchoOk(String echo) {}
 *
 *   @Override
 *   public void start(Cluster cluster, Handlers on) {
 *     on.request(Echo.class, request -> new EchoOk(request.echo()));
 *   }
 * }
 * }</pre>
 *
 * <p>A challenge is a CDI bean. It injects its collaborators through its constructor or its fields:
 * a {@link MessageBus}, a {@link KvClient}, a {@link Scheduler} and, if its state must survive a
 * crash, a {@code Provider} of {@link Storage}. It can also inject configuration properties and its
 * own helper beans. In the simulator, each node has its own beans, and a restart replaces them.
 *
 * <p>All handlers, timers and callbacks of a node run on one event loop, one at a time, so a
 * challenge needs no locks. A challenge must take time, timers and randomness only from the
 * scheduler, so that the simulator can run it deterministically. It must never block that event
 * loop, for example with {@code join()}.
 *
 * <p>A challenge logs as any Quarkus application does, for example with {@code
 * io.quarkus.logging.Log}. A real node logs to stderr, and a simulated node to the log of its run.
 */
public interface Challenge {
  /**
   * Registers the message handlers and starts any timers. The node calls this method when it
   * receives Maelstrom's {@code init} message, before it delivers any other message. The method may
   * already send messages.
   *
   * <p>The node calls this method only once, unless the method throws. In that case {@code init}
   * fails, and another {@code init} message calls the method again.
   *
   * @param cluster the id of this node and the ids of all nodes
   * @param on the registry for this challenge's handlers
   */
  void start(Cluster cluster, Handlers on);

  /**
   * Returns whether the node may reply to a client that has probably timed out.
   *
   * <p>By default the node withholds a reply to a request that may be 4.5 s old or older, or that
   * was sent before the node's restart, and logs that it did so. The reason is that in most
   * workloads Maelstrom closes a client after a timeout, and stops reading from a node that writes
   * to a closed client. Return true in the workloads whose clients stay open: unique ids,
   * transactions and {@code lin-kv}.
   */
  default boolean mayReplyLate() {
    return false;
  }
}
