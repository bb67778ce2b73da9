package dev.glomers.protocol;

import com.fasterxml.jackson.core.JsonParseException;
import java.io.IOException;

/** Thrown when a text is not well-formed JSON. */
final class JsonSyntaxException extends IOException {
  private static final long serialVersionUID = 1L;

  JsonSyntaxException(String reason) {
    super(reason);
  }

  /**
   * Rewords one of Jackson's errors as, for example, {@code unexpected '1' in column 8}. Jackson's
   * own messages name Java classes and suggest parser features, which would not help the author of
   * the text. They also echo control characters.
   *
   * @param start the index of the text's first byte, which is in column 1
   * @param position the index of the first byte that the parser had not consumed when it failed
   */
  static JsonSyntaxException from(JsonParseException error, byte[] text, int start, int position) {
    String reason = error.getOriginalMessage();
    if (reason.startsWith("Unexpected end-of-input")) {
      return inColumn("unexpected end", position - start);
    } else if (reason.startsWith("Unrecognized token")) {
      return inColumn("unquoted text", (int) error.getLocation().getByteOffset() - start);
    }
    // Jackson notices a leading plus sign only after it has consumed the next byte too.
    int index = reason.contains("plus sign") ? position - 2 : position - 1;
    boolean isBadUnicode = reason.startsWith("Invalid UTF-8") || reason.contains("surrogate");
    String found = isBadUnicode ? "invalid Unicode" : "unexpected " + describe(text[index]);
    return inColumn(found, index - start);
  }

  private static JsonSyntaxException inColumn(String reason, int offsetInText) {
    return new JsonSyntaxException(reason + " in column " + (offsetInText + 1));
  }

  private static String describe(byte value) {
    boolean printable = value >= ' ' && value <= '~';
    return printable ? "'" + (char) value + "'" : "byte " + (value & 0xff);
  }
}
