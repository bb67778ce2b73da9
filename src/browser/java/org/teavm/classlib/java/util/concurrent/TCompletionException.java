package org.teavm.classlib.java.util.concurrent;

/** The browser's {@link java.util.concurrent.CompletionException}. */
public class TCompletionException extends RuntimeException {
  public TCompletionException(Throwable cause) {
    super(cause.toString(), cause);
  }
}
