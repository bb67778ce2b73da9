package dev.glomers.protocol;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a request, with one of Maelstrom's error codes. A handler throws this exception to
 * send an error reply. The future of an outgoing request fails with this exception if the reply is
 * an error or does not arrive in time.
 */
public final class RpcException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int code;
  private final boolean isUnfitValue;

  public RpcException(ErrorCode code, String text) {
    this(code.code(), text);
  }

  /** Creates an exception with any numeric code, even one that the protocol does not define. */
  public RpcException(int code, String text) {
    this(code, text, null, /* isUnfitValue= */ false);
  }

  private RpcException(int code, String text, @Nullable Throwable cause, boolean isUnfitValue) {
    // A failed request is an expected outcome, so a stack trace would only cost time.
    super(text, cause, /* enableSuppression= */ false, /* writableStackTrace= */ isUnfitValue);
    this.code = code;
    this.isUnfitValue = isUnfitValue;
  }

  static RpcException ofUnfitValue(String text) {
    return new RpcException(ErrorCode.MALFORMED_REQUEST.code(), text, null, true);
  }

  /**
   * Converts the failure of a {@code CompletionStage} to an {@code RpcException}, after unwrapping
   * any {@link CompletionException}s. Any other type of exception indicates a bug in the program,
   * and becomes the cause of a new exception with the code {@link ErrorCode#CRASH}.
   */
  public static RpcException from(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause instanceof RpcException rpc
        ? rpc
        : new RpcException(ErrorCode.CRASH.code(), String.valueOf(cause), cause, false);
  }

  /**
   * Returns an exception with the same code for a failure that is a bug unless the program catches
   * it. If a handler fails with that exception, the node logs it and replies with {@link
   * ErrorCode#CRASH}.
   */
  public RpcException asBug(String text) {
    return new RpcException(code, text, new IllegalStateException(text, this), false);
  }

  /** Returns the number that appears in the {@code code} field of an error message. */
  public int code() {
    return code;
  }

  /** Returns whether this node has failed to convert a JSON value to a Java type. */
  public boolean isUnfitValue() {
    return isUnfitValue;
  }

  /** Returns whether this exception has the given error code. */
  public boolean is(ErrorCode expected) {
    return code == expected.code();
  }

  /**
   * Returns whether the operation certainly did not and will not take effect. For a code that the
   * protocol does not define, the result is false.
   */
  public boolean definite() {
    return ErrorCode.of(code).map(ErrorCode::definite).orElse(false);
  }
}
