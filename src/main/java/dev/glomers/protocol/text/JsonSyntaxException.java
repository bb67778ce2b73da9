package dev.glomers.protocol.text;

import java.io.IOException;

/** Thrown when a text is not well-formed JSON. */
final class JsonSyntaxException extends IOException {
  private static final long serialVersionUID = 1L;

  JsonSyntaxException(String reason) {
    super(reason);
  }
}
