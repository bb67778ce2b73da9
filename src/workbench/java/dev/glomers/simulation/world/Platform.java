package dev.glomers.simulation.world;

import dev.glomers.simulation.network.Clock;
import java.util.List;
import java.util.function.Function;

/**
 * Supplies the clock and the nodes of a simulation. The platforms run nodes as objects or as
 * WebAssembly modules on a virtual clock, or as processes on the real clock. The clients, the
 * network and the checkers are the same on every platform.
 */
public interface Platform {
  /** Creates the clock for one run. */
  Clock clock();

  /** Creates one node for one run. The simulation starts the node later. */
  ServerNode node(String id, World world);

  /** Returns the factory for all nodes of one run. Override it if those nodes share state. */
  default Function<String, ServerNode> nodeFactory(World world) {
    return id -> node(id, world);
  }

  /** Returns the names of the faults that can be injected into this platform's nodes. */
  List<String> faults();
}
