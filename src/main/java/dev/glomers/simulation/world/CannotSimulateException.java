package dev.glomers.simulation.world;

import dev.glomers.support.error.UserError;

/**
 * Ends a run without a verdict, because a node does something that its platform cannot imitate
 * faithfully. The node may well be correct. The message is a sentence for the user.
 */
public final class CannotSimulateException extends UserError {
  private static final long serialVersionUID = 1L;

  public CannotSimulateException(String message) {
    super(message);
  }
}
