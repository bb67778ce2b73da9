package dev.glomers.simulation.fault;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.network.RandomStreams;
import java.util.List;
import java.util.Map;

/** Predicts the first partition of a run, so that a search can choose a seed without running it. */
public record FirstPartition(OfficialTest test, long seed) {
  /** Returns the time after which the partition heals, if the time limit does not come first. */
  public double seconds() {
    RandomStreams random = new RandomStreams(seed);
    return Nemesis.drawInterval(
        test.nemesisInterval(), Nemesis.intervalsOf(Fault.PARTITION, random));
  }

  /** Returns the nodes that the partition cuts off from all other nodes. */
  public List<String> isolatedNodes() {
    List<String> nodes = test.nodeIds();
    Partition first = Partition.draw(nodes, new RandomStreams(seed).of(Fault.PARTITION.id(), 0));
    return first.blockedSenders().entrySet().stream()
        .filter(blocked -> blocked.getValue().size() == nodes.size() - 1)
        .map(Map.Entry::getKey)
        .toList();
  }
}
