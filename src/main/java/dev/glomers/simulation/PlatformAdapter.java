package dev.glomers.simulation;

import java.util.List;

/**
 * Lets a simulation run on a deprecated {@link Platform}.
 *
 * @deprecated It exists only for that interface.
 */
@Deprecated
record PlatformAdapter(Platform platform) implements dev.glomers.simulation.world.Platform {
  @Override
  public dev.glomers.simulation.network.Clock clock() {
    return platform.clock().delegate;
  }

  @Override
  public dev.glomers.simulation.world.ServerNode node(
      String id, dev.glomers.simulation.world.World world) {
    return platform.node(id, new World(world), world.random.of(id)).delegate;
  }

  @Override
  public List<String> faults() {
    return platform.faults();
  }
}
