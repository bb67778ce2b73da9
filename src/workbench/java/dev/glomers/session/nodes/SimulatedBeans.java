package dev.glomers.session.nodes;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.beans.CloneBuild;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.spec.WhoseNodes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The Java challenge that each part's configuration selects, with its helper beans. */
public final class SimulatedBeans implements NodesUnderTest.Simulated {
  /**
   * Resolving and inspecting the beans takes longer than a small run, so each part does it once.
   */
  private final Map<Part, Simulation> simulations = new ConcurrentHashMap<>();

  /** Fails if the beans of this process are older than their source; see {@link CloneBuild}. */
  public SimulatedBeans() {
    CloneBuild.requireCurrent();
  }

  @Override
  public Simulation simulation(Part part, OfficialTest test) {
    // The options of this test are all defaults, so another test inherits none of them.
    OfficialTest plain = OfficialTest.of(test.workload()).build();
    return simulations.computeIfAbsent(part, unused -> Simulation.of(part, plain)).testing(test);
  }

  @Override
  public MemoryEstimate memory(Part part, OfficialTest test) {
    return MemoryEstimate.ofTesterAndNodes(part, test);
  }

  @Override
  public List<String> toleratedFaults(Part part) {
    return part.toleratedFaults();
  }

  /**
   * Our Raft solutions store any value, whereas another solution may expect Maelstrom's numbers.
   */
  @Override
  public boolean toleratesHeavyLoad(Part part) {
    return WhoseNodes.isOurRaft(part.challenge());
  }
}
