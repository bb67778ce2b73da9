package dev.glomers.runtime;

/**
 * A program that a node runs. It may have injected a {@link MessageBus}, a {@link KvClient}, a
 * {@link Scheduler} and, if its state must survive a kill, a {@link Storage}.
 *
 * <p>Everything in a node happens on one event loop, one event at a time, so a challenge needs no
 * lock. Time, timers and chance come from the scheduler alone, so it also runs in the simulation.
 */
public interface Challenge {
  /** Registers the handlers; called once, before any message but {@code init} is delivered. */
  void start(Cluster cluster, Handlers on);

  /**
   * Whether the node may reply to a client that has probably timed out. By default it withholds
   * such a reply: in most workloads Maelstrom closes the client, and stops reading from a node that
   * writes to it. Clients stay open in the workloads for unique ids, transactions and lin-kv.
   */
  default boolean mayReplyLate() {
    return false;
  }
}
