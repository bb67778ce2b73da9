package dev.glomers.simulation.world;

import dev.glomers.support.error.UserError;

/**
 * Ends a run without a verdict, because a node does something that its platform cannot imitate
 * faithfully. The node may well be correct. The message is a sentence for the user.
 */
public final class CannotSimulateException extends UserError {
  private static final long serialVersionUID = 1L;

  private final String reason;

  public CannotSimulateException(String message) {
    super(message);
    reason = message;
  }

  /** Creates an exception whose message ends with the advice to use another command. */
  public CannotSimulateException(String reason, String advice) {
    super(reason + " " + advice);
    this.reason = reason;
  }

  /** Returns the message without the advice, for a caller that follows the advice by itself. */
  public String reason() {
    return reason;
  }
}
