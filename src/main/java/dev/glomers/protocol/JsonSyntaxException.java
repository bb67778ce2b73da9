package dev.glomers.protocol;

import java.io.IOException;

/** A text breaks the grammar of JSON; the message says where. */
final class JsonSyntaxException extends IOException {
  private static final long serialVersionUID = 1L;

  JsonSyntaxException(String reason) {
    super(reason);
  }
}
