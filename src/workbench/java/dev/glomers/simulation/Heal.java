package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.network.RandomDraws;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Selects the nodes for which the faults end when a test reaches its time limit. Only those nodes
 * have to answer the final operations and converge.
 *
 * @see Simulation#healing
 */
public enum Heal {
  /** The faults end for all nodes, as in Maelstrom, and all nodes must converge. */
  ALL,
  /**
   * The faults end for a random majority of the nodes, the "core", which must make progress and
   * converge. Each other node stays isolated, dead or paused, depending on the test's faults.
   */
  CORE,
  /** The faults never end. Only safety is checked, and the nodes do not have to converge. */
  NONE;

  /** Returns the nodes for which the faults end in one run. */
  Set<String> drawNodes(List<String> nodes, RandomGenerator random) {
    return new TreeSet<>(
        switch (this) {
          case ALL -> nodes;
          case CORE -> RandomDraws.shuffled(nodes, random).subList(0, nodes.size() / 2 + 1);
          case NONE -> List.<String>of();
        });
  }

  public static Heal of(OfficialTest test) {
    return valueOf(test.get(TestOption.HEAL).toUpperCase(Locale.ROOT));
  }

  /** Returns the lowercase name, which is the value of the command-line option {@code --heal}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
