package dev.glomers.simulation.world;

import dev.glomers.simulation.network.Clock;
import java.util.List;

/**
 * Supplies the clock and the nodes of a simulation. One platform runs nodes as objects on a virtual
 * clock, and another runs them as processes on the real clock. The clients, the network and the
 * checkers are the same on every platform.
 */
public interface Platform {
  /** Creates the clock for one run. */
  Clock clock();

  /** Creates one node for one run. The simulation starts the node later. */
  ServerNode node(String id, World world);

  /** Returns the names of the faults that can be injected into this platform's nodes. */
  List<String> faults();
}
