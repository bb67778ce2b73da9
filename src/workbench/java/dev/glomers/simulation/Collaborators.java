package dev.glomers.simulation;

import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import jakarta.inject.Provider;

/**
 * The dependencies that a simulated node offers to its challenge, in place of those that CDI
 * injects in a real node. A test passes them to the constructor of its challenge:
 *
 * <pre>{@code
 * NodeFactory nodes =
 *     collaborators ->
 *         new MyCounter(
 *             collaborators.bus(),
 *             collaborators.scheduler(),
 *             collaborators.store("seq-kv"));
 * OfficialTest test = OfficialTest.of("g-counter").nodeCount(3).build();
 * Run run = Simulation.of(test, nodes).run(1);
 * }</pre>
 *
 * @param bus sends messages over the simulated network
 * @param scheduler provides virtual time, timers and seeded randomness
 * @param storage provides the node's simulated disk. Once a node has requested its disk, the
 *     checkers expect everything that the node acknowledges to survive a kill.
 */
public record Collaborators(MessageBus bus, Scheduler scheduler, Provider<Storage> storage) {
  /** Returns a client of the key-value store {@code lin-kv}, {@code seq-kv} or {@code lww-kv}. */
  public KvClient store(String name) {
    return new KvClient(name, bus, scheduler);
  }
}
