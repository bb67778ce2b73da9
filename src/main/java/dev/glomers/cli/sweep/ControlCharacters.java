package dev.glomers.cli.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/** Writes control characters as JSON escapes: a backslash, {@code u} and four digits. */
final class ControlCharacters {
  /** Matches the UTF-8 bytes of a control character: C0, DEL, or the two bytes of C1. */
  private static final Pattern CONTROL =
      Pattern.compile("(?!\\t|\\r?\\n)[\\x00-\\x1f\\x7f]|\\xc2[\\x80-\\x9f]");

  private ControlCharacters() {}

  /** Replaces the control characters in a text, except tabs and line ends, with JSON escapes. */
  static String escape(String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    return new String(escape(utf8, 0, utf8.length), UTF_8);
  }

  /** Does the same for a text in UTF-8. */
  static byte[] escape(byte[] utf8, int offset, int length) {
    // Latin-1 maps each byte to one character and back, so all other bytes pass unchanged.
    return CONTROL
        .matcher(new String(utf8, offset, length, ISO_8859_1))
        .replaceAll(
            control -> {
              int codePoint = utf8[offset + control.end() - 1] & 0xff;
              return "\\\\u%04x".formatted(codePoint);
            })
        .getBytes(ISO_8859_1);
  }
}
