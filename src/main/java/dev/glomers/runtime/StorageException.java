package dev.glomers.runtime;

import dev.glomers.support.error.UserFacing;

/**
 * Signals that a node cannot read or write its {@linkplain Storage journal}. The exception's
 * message is a single line that is shown to the user.
 */
public class StorageException extends RuntimeException implements UserFacing {
  public StorageException(String message) {
    super(message);
  }

  /**
   * Signals that the disk refused a write, usually because it is full. The message names the actual
   * reason. The journal is unchanged, and the write may be retried.
   */
  public static final class Full extends StorageException {
    public Full(String message) {
      super(message);
    }
  }
}
