package dev.glomers.support.error;

/**
 * Rejects the name or the value of a property, option or environment variable. The message begins
 * with the setting's name.
 *
 * <p>Unlike a {@link UserError}, this is an {@code IllegalArgumentException}. The public API
 * promises that type, and the shrinkers catch it to skip a candidate whose options are invalid.
 */
public final class InvalidSettingException extends IllegalArgumentException implements UserFacing {
  private static final long serialVersionUID = 1L;

  public InvalidSettingException(String message) {
    super(message);
  }

  public InvalidSettingException(String message, Throwable cause) {
    super(message, cause);
  }
}
