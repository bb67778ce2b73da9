package dev.glomers.support.error;

/**
 * An error that the user can correct, such as a bad option or a missing file. The command line
 * prints the message without a stack trace.
 */
public class UserError extends RuntimeException implements UserFacing {
  private static final long serialVersionUID = 1L;

  public UserError(String message) {
    super(message);
  }

  /** Throws a {@code UserError} with the message if the condition is false. */
  public static void throwUnless(boolean condition, String message) {
    if (!condition) {
      throw new UserError(message);
    }
  }
}
