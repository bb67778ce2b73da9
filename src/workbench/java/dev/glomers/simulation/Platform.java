package dev.glomers.simulation;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Kept only for programs written against release bb1b943. Supplies the clock and the nodes of a
 * simulation.
 *
 * @deprecated Implement {@link dev.glomers.simulation.world.Platform}.
 */
@Deprecated
public interface Platform {
  /** Creates the clock for one run. */
  Clock clock();

  /** Creates one node for one run, which may draw its random numbers from {@code random}. */
  ServerNode node(String id, World world, SplittableRandom random);

  /** Returns the names of the faults that can be injected into this platform's nodes. */
  List<String> faults();

  /** Returns the platform that runs nodes as objects in this JVM, on a virtual clock. */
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
