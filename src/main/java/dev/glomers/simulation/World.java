package dev.glomers.simulation;

/**
 * The world that a deprecated {@link Platform} passes to the constructors of its nodes.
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
