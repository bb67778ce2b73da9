package dev.glomers.simulation;

/**
 * Kept only for programs written against release bb1b943. An opaque handle that a deprecated {@link
 * Platform} passes to the constructor of each {@link ServerNode}.
 *
 * @deprecated Use {@link dev.glomers.simulation.world.World}.
 */
@Deprecated
public final class World {
  final dev.glomers.simulation.world.World delegate;

  World(dev.glomers.simulation.world.World delegate) {
    this.delegate = delegate;
  }
}
