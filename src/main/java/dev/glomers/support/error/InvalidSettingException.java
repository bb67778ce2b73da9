package dev.glomers.support.error;

import org.jspecify.annotations.Nullable;

/**
 * Rejects the name or the value of a property, option or environment variable. The message begins
 * with the setting's name.
 *
 * <p>Unlike a {@link UserError}, this is an {@code IllegalArgumentException}. The public API
 * promises that type, and the shrinkers catch it to skip a candidate whose options are invalid.
 */
public class InvalidSettingException extends IllegalArgumentException implements UserFacing {
  private static final long serialVersionUID = 1L;

  private @Nullable String property;

  public InvalidSettingException(String message) {
    super(message);
  }

  public InvalidSettingException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Rejects the value of a property, so that the report can name the line that sets it. */
  public InvalidSettingException(String property, String problem) {
    super(property + ": " + problem);
    this.property = property;
  }

  public @Nullable String property() {
    return property;
  }
}
