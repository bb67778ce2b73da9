package dev.glomers.simulation;

import dev.glomers.simulation.fault.Faults;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.SimulatedNode;
import dev.glomers.simulation.world.World;
import java.util.List;

/** The default platform, which runs nodes as objects in this JVM, on a virtual clock. */
record SimulatedPlatform(NodeFactory nodes) implements Platform {
  @Override
  public Clock clock() {
    return new Clock();
  }

  @Override
  public ServerNode node(String id, World world) {
    return new SimulatedNode(
        id,
        world,
        (bus, scheduler, storage) -> nodes.create(new Collaborators(bus, scheduler, storage)));
  }

  @Override
  public List<String> faults() {
    return Faults.names();
  }
}
