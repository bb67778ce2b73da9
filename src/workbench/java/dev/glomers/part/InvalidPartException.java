package dev.glomers.part;

import dev.glomers.config.Configuration;
import dev.glomers.support.error.UserFacing;
import io.smallrye.config.ConfigValidationException;
import java.util.Optional;

/**
 * Reports a part's invalid properties with their lines, in a message that is ready for the user.
 */
public final class InvalidPartException extends ConfigValidationException implements UserFacing {
  private static final long serialVersionUID = 1L;

  private InvalidPartException(String message) {
    super(new Problem[] {new Problem(message)});
  }

  /** Returns the failure with its lines, or the failure itself if it concerns no property. */
  static RuntimeException explain(Configuration configuration, RuntimeException failure) {
    Optional<String> message = configuration.explain(failure);
    return message.isPresent() ? new InvalidPartException(message.get()) : failure;
  }

  @Override
  public String getMessage() {
    return getProblem(0).getMessage();
  }
}
