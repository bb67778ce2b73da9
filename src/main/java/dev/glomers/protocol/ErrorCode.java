package dev.glomers.protocol;

import java.util.Arrays;
import java.util.Optional;

/**
 * The error codes of Maelstrom's protocol. A <em>definite</em> error guarantees that the operation
 * did not take effect and never will. After an <em>indefinite</em> error, the operation may or may
 * not take effect.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md#errors">Errors</a>
 */
public enum ErrorCode {
  TIMEOUT(0, false),
  NODE_NOT_FOUND(1, true),
  NOT_SUPPORTED(10, true),
  TEMPORARILY_UNAVAILABLE(11, true),
  MALFORMED_REQUEST(12, true),
  CRASH(13, false),
  ABORT(14, true),
  KEY_DOES_NOT_EXIST(20, true),
  KEY_ALREADY_EXISTS(21, true),
  PRECONDITION_FAILED(22, true),
  TXN_CONFLICT(30, true);

  private final int code;
  private final boolean definite;

  ErrorCode(int code, boolean definite) {
    this.code = code;
    this.definite = definite;
  }

  /** Returns the number that appears in the {@code code} field of an error message. */
  public int code() {
    return code;
  }

  /** Returns whether this error guarantees that the operation did not and will not take effect. */
  public boolean definite() {
    return definite;
  }

  /** Returns the error code with the given number, or empty if the protocol defines none. */
  public static Optional<ErrorCode> of(int code) {
    return Arrays.stream(values()).filter(candidate -> candidate.code == code).findFirst();
  }
}
