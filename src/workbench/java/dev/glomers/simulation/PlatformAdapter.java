package dev.glomers.simulation;

import java.util.List;

/**
 * Kept only for programs written against release bb1b943. Adapts the deprecated {@link Platform}
 * interface to the interface that replaces it.
 *
 * @deprecated Implement {@link dev.glomers.simulation.world.Platform}, which needs no adapter.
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
    return platform.node(id, new World(world), world.random().of(id)).delegate;
  }

  @Override
  public List<String> faults() {
    return platform.faults();
  }
}
