package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.network.RandomDraws;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * Selects the nodes that the {@code kill} fault may kill. The selection is fixed for a whole run.
 *
 * <p>The other nodes never lose their memory, so data that has reached one of them must survive. If
 * all nodes may be killed at once, data can survive only on a disk or in a service.
 *
 * @see Simulation#killing
 */
public enum Victims {
  /** Only one node, chosen at random, is ever killed. */
  ONE,
  /** Only a random minority of the nodes is ever killed. It consists of at least one node. */
  MINORITY,
  /** Any node may be killed, as in Maelstrom. */
  ALL;

  /** Returns the nodes that may be killed in one run. */
  List<String> drawNodes(List<String> nodes, RandomGenerator random) {
    List<String> shuffled = RandomDraws.shuffled(nodes, random);
    return switch (this) {
      case ONE -> shuffled.subList(0, 1);
      case MINORITY -> shuffled.subList(0, Math.max(1, (nodes.size() - 1) / 2));
      case ALL -> nodes;
    };
  }

  static Victims of(OfficialTest test) {
    return valueOf(test.get(TestOption.VICTIMS).toUpperCase(Locale.ROOT));
  }

  /**
   * Returns the lowercase name, which is the value of the command-line option {@code --victims}.
   */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
