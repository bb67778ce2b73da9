package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.BitSet;

/**
 * A place in a text, which moves on by the grammar of JSON. Not Jackson's parser: to set that up
 * costs more than to read a whole message with this, and a sweep reads millions of them.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc8259">RFC 8259</a>
 */
class JsonScanner {
  /** What comes after the last byte. */
  static final int END = 256;

  private static final int DEEPEST = 10_000;
  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";

  final byte[] text;
  private final int offset;
  private final int limit;
  int at;

  /** Whether a byte so far was not ASCII. */
  boolean beyondAscii;

  JsonScanner(byte[] text, int offset, int length) {
    this.text = text;
    this.offset = offset;
    limit = offset + length;
    boolean byteOrderMark =
        length >= 3
            && text[offset] == (byte) 0xef
            && text[offset + 1] == (byte) 0xbb
            && text[offset + 2] == (byte) 0xbf;
    at = byteOrderMark ? offset + 3 : offset;
  }

  /** The byte here; negative if it is not ASCII. */
  private int here() {
    return at < limit ? text[at] : END;
  }

  /** Moves to the next byte that is not blank, and returns it. */
  final int peek() {
    int next = here();
    return next > ' ' ? next : skipBlanks();
  }

  private int skipBlanks() {
    while (" \t\r\n".indexOf(here()) >= 0) {
      at++;
    }
    return here();
  }

  final void skip(char expected) throws JsonSyntaxException {
    if (peek() != expected) {
      throw unexpected();
    }
    at++;
  }

  final void skipValue() throws JsonSyntaxException {
    int first = peek();
    if (first == '[' || first == '{') {
      skipNested();
    } else {
      skipScalar(first);
    }
  }

  /** Without recursion, so that no line can overflow the stack. */
  private void skipNested() throws JsonSyntaxException {
    // Which of the open brackets are those of objects; as a rule there are none.
    BitSet objects = null;
    int depth = 0;
    do {
      if (objects != null && objects.get(depth)) {
        skipString();
        skip(':');
      }
      int first = peek();
      if (first == '[' || first == '{') {
        at++;
        if (++depth > DEEPEST) {
          throw new JsonSyntaxException("more than " + DEEPEST + " levels deep");
        }
        objects = objects == null && first == '{' ? new BitSet() : objects;
        if (objects != null) {
          objects.set(depth, first == '{');
        }
        if (peek() != ']' && here() != '}') {
          continue;
        }
      } else {
        skipScalar(first);
      }
      for (; depth > 0 && peek() != ','; depth--) {
        skip(objects != null && objects.get(depth) ? '}' : ']');
      }
      at += depth > 0 ? 1 : 0;
    } while (depth > 0);
  }

  private void skipScalar(int first) throws JsonSyntaxException {
    switch (first) {
      case '"' -> skipString();
      case 't' -> skipWord("true");
      case 'f' -> skipWord("false");
      case 'n' -> skipWord("null");
      default -> skipNumber();
    }
  }

  private void skipWord(String word) throws JsonSyntaxException {
    for (int i = 0; i < word.length(); i++, at++) {
      if (here() != word.charAt(i)) {
        throw unexpected();
      }
    }
  }

  /** Returns whether it is an integer: one without fraction and exponent. */
  final boolean skipNumber() throws JsonSyntaxException {
    if (skipNatural() >= 0) {
      return true;
    }
    skipIf('-');
    if (!skipIf('0')) {
      skipDigits();
    }
    int whole = at;
    if (skipIf('.')) {
      skipDigits();
    }
    if (skipIf('e') || skipIf('E')) {
      if (!skipIf('+')) {
        skipIf('-');
      }
      skipDigits();
    }
    return at == whole;
  }

  /** Skips the most usual number, up to nine digits alone, and returns it; -1 for all else. */
  final int skipNatural() {
    int end = at;
    int value = 0;
    for (; end < limit && isDigit(text[end]); end++) {
      value = 10 * value + text[end] - '0';
    }
    int next = end < limit ? text[end] : END;
    int digits = end - at;
    if (digits == 0
        || digits > 9
        || (digits > 1 && text[at] == '0')
        || next == '.'
        || next == 'e'
        || next == 'E') {
      return -1;
    }
    at = end;
    return value;
  }

  /** Skips these bytes, without the first so many, if they come next. */
  final boolean skipIf(byte[] optional, int without) {
    int start = at - without;
    if (start + optional.length > limit) {
      return false;
    }
    for (int i = without; i < optional.length; i++) {
      if (text[start + i] != optional[i]) {
        return false;
      }
    }
    at = start + optional.length;
    return true;
  }

  private boolean skipIf(char optional) {
    boolean there = here() == optional;
    at += there ? 1 : 0;
    return there;
  }

  private void skipDigits() throws JsonSyntaxException {
    int start = at;
    while (isDigit(here())) {
      at++;
    }
    if (at == start) {
      throw unexpected();
    }
  }

  static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  /** Returns whether it is plain: ASCII without escapes. */
  final boolean skipString() throws JsonSyntaxException {
    skip('"');
    int end = at;
    while (end < limit && text[end] > '"' && text[end] != '\\') {
      end++;
    }
    at = end;
    return skipIf('"') || skipRestOfString();
  }

  private boolean skipRestOfString() throws JsonSyntaxException {
    boolean plain = true;
    for (int c = here(); c != '"'; c = here()) {
      if (c >= ' ' && c != '\\' && c != END) {
        at++;
      } else {
        plain = false;
        skipSpecial(c);
      }
    }
    at++;
    return plain;
  }

  /** Skips an escape, or the bytes of a character beyond ASCII. */
  private void skipSpecial(int first) throws JsonSyntaxException {
    if (skipIf('\\')) {
      boolean hex = skipIf('u');
      for (int left = hex ? 4 : 1; left > 0; left--) {
        skipByte((hex ? "0123456789abcdefABCDEF" : ESCAPES).indexOf(here()) >= 0);
      }
    } else {
      // In UTF-8 a character has as many bytes as its first has leading ones.
      int bytes = Integer.numberOfLeadingZeros(~(first << 24));
      beyondAscii = true;
      skipByte(bytes >= 2 && bytes <= 4);
      while (--bytes > 0) {
        skipByte((here() & 0xc0) == 0x80);
      }
    }
  }

  private void skipByte(boolean fits) throws JsonSyntaxException {
    if (!fits) {
      throw unexpected();
    }
    at++;
  }

  /** The characters of the string that was skipped from there. */
  final String unescaped(int start) {
    String written = new String(text, start + 1, at - start - 2, UTF_8);
    StringBuilder characters = new StringBuilder();
    for (int i = 0; i < written.length(); i++) {
      if (written.charAt(i) != '\\') {
        characters.append(written.charAt(i));
      } else if (written.charAt(++i) == 'u') {
        characters.append((char) Integer.parseInt(written.substring(i + 1, i + 5), 16));
        i += 4;
      } else {
        characters.append(ESCAPED.charAt(ESCAPES.indexOf(written.charAt(i))));
      }
    }
    return characters.toString();
  }

  final JsonSyntaxException unexpected() {
    int c = here();
    String what = c >= ' ' && c <= '~' ? "'" + (char) c + "'" : "byte " + (c & 0xff);
    return new JsonSyntaxException(
        "unexpected " + (c == END ? "end" : what) + " in column " + (at - offset + 1));
  }
}
