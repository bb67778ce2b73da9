package dev.glomers.simulation;

import dev.glomers.runtime.Challenge;

/**
 * Creates the challenge object that a simulated node runs. See {@link Collaborators} for an
 * example.
 */
@FunctionalInterface
public interface NodeFactory {
  /**
   * Creates a new challenge with empty state. The simulation calls this method each time a node
   * starts, including each restart after a kill.
   */
  Challenge create(Collaborators collaborators);
}
