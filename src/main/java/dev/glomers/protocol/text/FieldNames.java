package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Decodes field names, and returns constants for the names that nearly every message repeats. A
 * constant needs neither a new string nor a new hash code, which saves a real node about a tenth of
 * its time for a flood of echo requests.
 */
final class FieldNames {
  private static final Name[] FREQUENT = {
    new Name("type"),
    new Name("msg_id"),
    new Name("src"),
    new Name("dest"),
    new Name("body"),
    new Name("in_reply_to")
  };

  private static final class Name {
    final String string;
    final byte[] utf8;

    Name(String string) {
      this.string = string;
      utf8 = string.getBytes(UTF_8);
    }

    boolean occursAt(byte[] text, int start) {
      for (int i = 0; i < utf8.length; i++) {
        if (utf8[i] != text[start + i]) {
          return false;
        }
      }
      return true;
    }
  }

  private FieldNames() {}

  /** Decodes a range of UTF-8 text that contains no escapes. */
  static String decode(byte[] text, int start, int length) {
    for (Name name : FREQUENT) {
      if (name.utf8.length == length && name.occursAt(text, start)) {
        return name.string;
      }
    }
    return new String(text, start, length, UTF_8);
  }
}
