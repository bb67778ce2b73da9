package dev.glomers.protocol.text;

import com.fasterxml.jackson.core.JsonParseException;
import java.io.IOException;

/** Thrown when a text is not well-formed JSON. */
final class JsonSyntaxException extends IOException {
  private static final long serialVersionUID = 1L;

  JsonSyntaxException(String reason) {
    super(reason);
  }

  private JsonSyntaxException(String reason, int position) {
    this(reason + " in column " + (position + 1));
  }

  static JsonSyntaxException invalidUnicode(int position) {
    return new JsonSyntaxException("invalid Unicode", position);
  }

  /**
   * Rewords one of Jackson's errors as, for example, {@code unexpected '1' in column 8}. Jackson's
   * own messages name Java classes and suggest parser features, which would not help the author of
   * the text. They also echo control characters.
   */
  static JsonSyntaxException from(JsonParseException error, String text) {
    String reason = error.getOriginalMessage();
    int position = (int) error.getLocation().getCharOffset();
    if (reason.startsWith("Unrecognized token")) {
      return new JsonSyntaxException("unquoted text", position);
    } else if (reason.startsWith("Unexpected end-of-input") || position >= text.length()) {
      return new JsonSyntaxException("unexpected end", text.length());
    }
    // Jackson notices a leading plus sign or zero only at the digit that follows it.
    int culprit =
        reason.contains("plus sign") || reason.contains("Leading zeroes") ? position - 1 : position;
    return new JsonSyntaxException("unexpected " + describe(text.charAt(culprit)), culprit);
  }

  private static String describe(char character) {
    boolean printable = character >= ' ' && character <= '~';
    return printable ? "'" + character + "'" : "character " + (int) character;
  }
}
