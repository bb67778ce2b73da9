package dev.glomers.gossip.persistence;

import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** Writes a node's items to durable storage, from which the node recovers them after a restart. */
public interface Persister {
  /**
   * The state with which a node starts.
   *
   * @param incarnationNumber the number for the new run of the node's process
   * @param extents the data that earlier runs persisted, with the items of each log in order
   * @param persisterFactory creates the persister for the new run
   */
  record Recovery(long incarnationNumber, List<Extent> extents, Factory persisterFactory) {
    private static final Factory IN_MEMORY = (replica, storesCauses, onDurable) -> () -> {};

    /** Returns the starting state of a node that has recovered nothing and persists nothing. */
    public static Recovery inMemory(long incarnationNumber) {
      return new Recovery(incarnationNumber, List.of(), IN_MEMORY);
    }

    /** Returns whether the new run writes its items to a journal or a store. */
    public boolean persists() {
      return !persisterFactory.equals(IN_MEMORY);
    }
  }

  /** Creates the persister once the recovered data has been loaded into the replica. */
  interface Factory {
    /**
     * Creates a persister that saves the replica's later arrivals.
     *
     * @param storesCauses whether an item may be stored only with the items that arrived before it
     * @param onDurable receives the number of the replica's arrivals that have become durable,
     *     unless {@link #persist} has already marked them as durable before it returned
     */
    Persister create(Replica replica, boolean storesCauses, IntConsumer onDurable);
  }

  /** Starts writing the replica's new arrivals, after any write that is already in progress. */
  void persist();

  /**
   * Starts any delayed write at once, because the node is about to exit. The stage completes once
   * every item that the node may have acknowledged is stored.
   */
  default CompletionStage<Void> flush() {
    return NonBlockingFuture.done();
  }

  /** Throws an exception while the storage is full, so that the node can refuse new items. */
  default void requireRoom() {}

  /** Declares the states of this persister that a sweep of simulated runs should reach. */
  default void coveragePoints(Invariants always) {}
}
