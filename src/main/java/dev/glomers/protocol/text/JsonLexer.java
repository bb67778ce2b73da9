package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import java.util.Arrays;

/**
 * Splits a UTF-8 text into the tokens of JSON, strictly by RFC 8259. {@link JsonReader} knows how
 * the tokens nest, and so which token to ask for next.
 *
 * <p>Jackson's parser is not used, because its public API needs a new parser for every text, and a
 * simulation reads millions of short messages. A run of part 3d would take about 1.3 times the CPU
 * time.
 */
final class JsonLexer {
  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  /** The characters that may follow a backslash, apart from u, and those that they stand for. */
  private static final String ESCAPES = "\"\\/bfnrt";

  private static final String UNESCAPED = "\"\\/\b\f\n\r\t";

  private static final int END_OF_TEXT = -1;

  private final byte[] text;

  /** The index of the byte in column 1. */
  private final int start;

  private final int end;

  /** The index of the first byte of the latest token. */
  private int tokenStart;

  /** The index of the first byte that has not been consumed. */
  private int position;

  /** Whether the latest token is an opening bracket, so that no comma may follow. */
  private boolean isAfterOpeningBracket;

  /** Whether the latest string contains an escape. */
  private boolean hasEscape;

  /** The index of the first string that is not valid UTF-8, or -1 if there has been none. */
  private int firstInvalidString = -1;

  JsonLexer(byte[] text, int start, int end) {
    this.text = text;
    this.start = start;
    this.end = end;
    int markEnd = start + BYTE_ORDER_MARK.length;
    boolean hasMark =
        markEnd <= end
            && text[start] == BYTE_ORDER_MARK[0]
            && Arrays.equals(text, start, markEnd, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length);
    position = hasMark ? markEnd : start;
  }

  int tokenStart() {
    return tokenStart;
  }

  int position() {
    return position;
  }

  /** Returns whether anything but whitespace remains. */
  boolean hasMore() {
    return peekAfterWhitespace() != END_OF_TEXT;
  }

  /**
   * Consumes the comma before the next member of a container and returns true, or consumes the
   * container's closing bracket and returns false.
   */
  boolean nextMember(char closingBracket) throws JsonSyntaxException {
    boolean isFirst = isAfterOpeningBracket;
    isAfterOpeningBracket = false;
    if (peekAfterWhitespace() == closingBracket) {
      position++;
      return false;
    } else if (!isFirst) {
      expect(',');
    }
    return true;
  }

  /** Consumes a field's name and the colon after it, and returns the name. */
  String nextName() throws JsonSyntaxException {
    peekAfterWhitespace();
    tokenStart = position;
    scanString();
    String name =
        hasEscape ? string() : FieldNames.decode(text, tokenStart + 1, position - tokenStart - 2);
    peekAfterWhitespace();
    expect(':');
    return name;
  }

  /** Consumes a whole scalar, or the opening bracket of a container. */
  JsonToken nextValue() throws JsonSyntaxException {
    int first = peekAfterWhitespace();
    tokenStart = position;
    return switch (first) {
      case '{' -> scanOpeningBracket(JsonToken.START_OBJECT);
      case '[' -> scanOpeningBracket(JsonToken.START_ARRAY);
      case '"' -> scanString();
      case 't' -> scanLiteral(JsonToken.VALUE_TRUE);
      case 'f' -> scanLiteral(JsonToken.VALUE_FALSE);
      case 'n' -> scanLiteral(JsonToken.VALUE_NULL);
      default -> scanNumber();
    };
  }

  private JsonToken scanOpeningBracket(JsonToken token) {
    position++;
    isAfterOpeningBracket = true;
    return token;
  }

  private JsonToken scanLiteral(JsonToken literal) throws JsonSyntaxException {
    for (byte expected : literal.asByteArray()) {
      if (!accept((char) expected)) {
        throw error("unquoted text", tokenStart);
      }
    }
    return literal;
  }

  private JsonToken scanNumber() throws JsonSyntaxException {
    accept('-');
    if (!accept('0')) {
      scanDigits();
    } else if (isDigit(peek())) {
      throw error("unexpected '0'", position - 1);
    }
    int integerEnd = position;
    if (accept('.')) {
      scanDigits();
    }
    if (accept('e') || accept('E')) {
      if (!accept('+')) {
        accept('-');
      }
      scanDigits();
    }
    return position == integerEnd ? JsonToken.VALUE_NUMBER_INT : JsonToken.VALUE_NUMBER_FLOAT;
  }

  private void scanDigits() throws JsonSyntaxException {
    if (!isDigit(peek())) {
      throw unexpected();
    }
    do {
      position++;
    } while (isDigit(peek()));
  }

  private JsonToken scanString() throws JsonSyntaxException {
    expect('"');
    hasEscape = false;
    boolean isAscii = true;
    for (int next = peekAfterPlainAscii(); next != '"'; next = peekAfterPlainAscii()) {
      if (next < ' ') {
        throw unexpected();
      }
      isAscii &= next < 0x80;
      position++;
      if (next == '\\') {
        scanEscape();
      }
    }
    position++;
    // Decoding replaces invalid sequences, so only valid UTF-8 survives a round trip.
    if (!isAscii && firstInvalidString < 0) {
      byte[] token = bytesFrom(tokenStart);
      if (!Arrays.equals(token, new String(token, UTF_8).getBytes(UTF_8))) {
        firstInvalidString = tokenStart;
      }
    }
    return JsonToken.VALUE_STRING;
  }

  private void scanEscape() throws JsonSyntaxException {
    hasEscape = true;
    if (accept('u')) {
      for (int i = 0; i < 4; i++) {
        consumeOneOf("0123456789abcdefABCDEF");
      }
    } else {
      consumeOneOf(ESCAPES);
    }
  }

  /** Throws if any string so far was not valid UTF-8. */
  void requireUtf8() throws JsonSyntaxException {
    if (firstInvalidString >= 0) {
      throw error("invalid Unicode", firstInvalidString);
    }
  }

  /** Returns the characters of the latest token, which must be a string. */
  String string() {
    String raw = new String(text, tokenStart + 1, position - tokenStart - 2, UTF_8);
    return hasEscape ? unescape(raw) : raw;
  }

  /** Returns whether the latest string contains an escape. */
  boolean hasEscape() {
    return hasEscape;
  }

  private static String unescape(String raw) {
    StringBuilder result = new StringBuilder(raw.length());
    int index = 0;
    while (index < raw.length()) {
      if (raw.charAt(index) != '\\') {
        result.append(raw.charAt(index));
        index++;
      } else if (raw.charAt(index + 1) == 'u') {
        result.append((char) Integer.parseInt(raw.substring(index + 2, index + 6), 16));
        index += 6;
      } else {
        result.append(UNESCAPED.charAt(ESCAPES.indexOf(raw.charAt(index + 1))));
        index += 2;
      }
    }
    return result.toString();
  }

  /** Returns the value of the latest token, which must be an integer that fits in 64 bits. */
  long integer() {
    boolean isNegative = isNegative();
    long magnitude = 0;
    for (int i = isNegative ? tokenStart + 1 : tokenStart; i < position; i++) {
      magnitude = 10 * magnitude + (text[i] - '0');
    }
    return isNegative ? -magnitude : magnitude;
  }

  /** Returns whether the latest token, which must be an integer, fits in 64 bits. */
  boolean fitsLong() {
    int length = position - tokenStart;
    // Every number of up to 18 digits fits. A longer one fits if computing it does not overflow.
    return length <= 18
        || Long.toString(integer()).equals(new String(text, tokenStart, length, UTF_8));
  }

  /** Returns whether the latest token begins with a minus sign. */
  boolean isNegative() {
    return text[tokenStart] == '-';
  }

  /** Returns a copy of the text from an index to the end of the latest token. */
  byte[] bytesFrom(int index) {
    return Arrays.copyOfRange(text, index, position);
  }

  private int peek() {
    return position < end ? text[position] & 0xff : END_OF_TEXT;
  }

  /** Skips the characters of a string that need no check, which are nearly all. */
  private int peekAfterPlainAscii() {
    int index = position;
    while (index < end && text[index] >= ' ' && text[index] != '"' && text[index] != '\\') {
      index++;
    }
    position = index;
    return peek();
  }

  private int peekAfterWhitespace() {
    int next = peek();
    return next > ' ' ? next : skipWhitespace();
  }

  /** Returns the byte after the whitespace. Messages are compact, so they rarely need this loop. */
  private int skipWhitespace() {
    int next = peek();
    while (next == ' ' || next == '\t' || next == '\r' || next == '\n') {
      position++;
      next = peek();
    }
    return next;
  }

  /** Consumes the next byte if it is the given one, and returns whether it was. */
  private boolean accept(char expected) {
    if (peek() != expected) {
      return false;
    }
    position++;
    return true;
  }

  private void expect(char expected) throws JsonSyntaxException {
    if (!accept(expected)) {
      throw unexpected();
    }
  }

  private void consumeOneOf(String allowed) throws JsonSyntaxException {
    if (allowed.indexOf(peek()) < 0) {
      throw unexpected();
    }
    position++;
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  /** Returns the error for the next byte. It never echoes a control character. */
  private JsonSyntaxException unexpected() {
    int next = peek();
    boolean isPrintable = next >= ' ' && next <= '~';
    String found =
        next == END_OF_TEXT ? "end" : isPrintable ? "'" + (char) next + "'" : "byte " + next;
    return error("unexpected " + found, position);
  }

  JsonSyntaxException error(String reason, int index) {
    return new JsonSyntaxException(reason + " in column " + (index - start + 1));
  }
}
