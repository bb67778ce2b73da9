package dev.glomers.simulation;

/**
 * An opaque handle to the environment of a run. A deprecated {@link Platform} passes it to the
 * constructor of each {@link ServerNode}.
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
