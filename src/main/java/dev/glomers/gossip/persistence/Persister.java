package dev.glomers.gossip.persistence;

import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.runtime.Invariants;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;

/** Keeps a node's items for its later lives. */
public interface Persister {
  /**
   * What a life begins with: its number, and what is kept.
   *
   * @param found what former lives kept, each log in its order
   * @param backup makes the backup of this life, given its logs, which have what was found, and who
   *     is told how many arrivals are {@linkplain Replica#markDurable(int) durable}
   */
  record Recovery(
      long life, List<Extent> found, BiFunction<Replica, IntConsumer, Persister> backup) {
    /** Nothing is found, and nothing is kept. */
    public Recovery(long life) {
      this(life, List.of(), (logs, durable) -> () -> {});
    }
  }

  void persist();

  /** Fails while nothing can be written. */
  default void requireRoom() {}

  default void coveragePoints(Invariants always) {}
}
