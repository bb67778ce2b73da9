package dev.glomers.simulation;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Supplies the clock and the nodes of a run. {@link Simulation} adapts it to the interface that
 * replaces it.
 *
 * @deprecated Implement {@link dev.glomers.simulation.world.Platform}.
 */
@Deprecated
public interface Platform {
  /** Creates the clock of one run. */
  Clock clock();

  /** Creates a node of one run. */
  ServerNode node(String id, World world, SplittableRandom random);

  /** The names of the faults that these nodes can suffer. */
  List<String> faults();

  /** The platform whose nodes are objects in this process, on a virtual clock. */
  static Platform simulating(NodeFactory nodes) {
    SimulatedPlatform platform = new SimulatedPlatform(nodes);
    return new Platform() {
      @Override
      public Clock clock() {
        return new Clock(platform.clock());
      }

      @Override
      public ServerNode node(String id, World world, SplittableRandom random) {
        return new ServerNode(platform.node(id, world.delegate), world);
      }

      @Override
      public List<String> faults() {
        return platform.faults();
      }
    };
  }
}
