package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The strict reader of JSON, for what nodes, clients and services say to each other. It converts
 * nothing, says which field does not fit, and goes from value to value, because a run reads
 * millions of messages and a node must start fast. {@link AnyJson} reads everything else.
 */
public final class JsonReader extends JsonScanner {

  /** A number of so many digits is certain to fit 64 bits. */
  private static final int SAFE_DIGITS = 18;

  /** The first byte of the value at which the reader is; {@link #END} once that is read. */
  private int first;

  /** Whether an array or an object has just been started, so that no comma comes. */
  private boolean started;

  /** Reads the value at which the reader is. */
  public interface Value<T> {
    T read(JsonReader in) throws IOException;
  }

  /** Reads a field's value, or leaves it unread. */
  public interface Field {
    void read(String name) throws IOException;
  }

  public interface Element {
    void read(int index) throws IOException;
  }

  /** A reader at the value with which a text begins. */
  JsonReader(byte[] text, int offset, int length) {
    super(text, offset, length);
    first = peek();
  }

  /** Reads that value; what does not fit is an {@link ErrorCode#MALFORMED_REQUEST}. */
  static <T> T parse(byte[] text, int offset, int length, Value<T> value) {
    try {
      return value.read(new JsonReader(text, offset, length));
    } catch (IOException e) {
      throw malformed(e);
    }
  }

  static RpcException malformed(IOException e) {
    return new RpcException(ErrorCode.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
  }

  /** Whether no other value follows this one. */
  boolean atEnd() throws JsonSyntaxException {
    finish();
    first = peek();
    boolean end = first == END;
    finish();
    return end;
  }

  /** The first byte of this value, which tells its kind. */
  int first() {
    return first;
  }

  public boolean isNull() {
    return first == 'n';
  }

  /** Skips this value, unless it is read; returns where it ends. */
  int finish() throws JsonSyntaxException {
    if (first != END) {
      first = END;
      skipValue();
    }
    return at;
  }

  /** Begins to read this value, if it is of the right kind. */
  private void take(boolean fits, String otherwise) throws JsonTypeException {
    if (!fits) {
      throw new JsonTypeException(otherwise);
    }
    first = END;
  }

  public void fields(Field field) throws IOException {
    startObject();
    remainingFields(field);
  }

  void remainingFields(Field field) throws IOException {
    for (String name = nextField(); name != null; name = nextField()) {
      try {
        field.read(name);
      } catch (JsonTypeException misfit) {
        throw misfit.in(name);
      }
    }
  }

  public void elements(Element element) throws IOException {
    startArray();
    for (int i = 0; nextElement(); i++) {
      try {
        element.read(i);
      } catch (JsonTypeException misfit) {
        throw misfit.in("[" + i + "]");
      }
    }
  }

  void startObject() throws JsonTypeException {
    take(first == '{', "not an object");
    at++;
    started = true;
  }

  /** Goes on as if it had read so far, up to the end of a field's value. */
  void continueAfter(int read) {
    at = read;
    first = END;
  }

  public void startArray() throws IOException {
    take(first == '[', "not an array");
    at++;
    started = true;
  }

  /** Advances to the next value of an object that was started; returns its name, or null. */
  @Nullable String nextField() throws JsonSyntaxException {
    if (!hasMore('}')) {
      return null;
    }
    try {
      peek();
      String name = unicode();
      skip(':');
      first = peek();
      return name;
    } catch (JsonTypeException misfit) {
      throw new JsonSyntaxException(misfit.in("a field's name").getMessage());
    }
  }

  /**
   * Advances to the next value of an object if this {@linkplain Shape#label label} is before it.
   * Fields come in their usual order as a rule, and to compare a name is quicker than to look it
   * up.
   */
  boolean nextFieldIs(byte[] label) throws JsonSyntaxException {
    finish();
    if (!skipIf(label, started ? 1 : 0)) {
      return false;
    }
    started = false;
    first = peek();
    return true;
  }

  /** Advances to the next element of an array that was started; false at its end. */
  public boolean nextElement() throws IOException {
    boolean more = hasMore(']');
    first = more ? peek() : END;
    return more;
  }

  private boolean hasMore(char closing) throws JsonSyntaxException {
    finish();
    int next = peek();
    if (next == closing || (next == ',' && !started)) {
      at++;
    } else if (!started) {
      throw unexpected();
    }
    started = false;
    return next != closing;
  }

  /** A string of valid Unicode, so that it can be written again, also as a field's name. */
  public String string() throws IOException {
    take(first == '"', "not a string");
    return unicode();
  }

  private String unicode() throws JsonSyntaxException, JsonTypeException {
    int start = at;
    if (skipString()) {
      return Recent.string(text, start + 1, at - 1);
    }
    requireUtf8(start);
    String characters = unescaped(start);
    if (!characters.equals(new String(characters.getBytes(UTF_8), UTF_8))) {
      throw new JsonTypeException("half of a surrogate pair");
    }
    return characters;
  }

  /** The characters of a string, even if they are not valid Unicode. */
  String characters() throws JsonSyntaxException {
    int start = at;
    finish();
    return unescaped(start);
  }

  boolean bool() throws IOException {
    boolean truth = first == 't';
    take(truth || first == 'f', "not a boolean");
    skipValue();
    return truth;
  }

  public boolean isInt32() throws IOException {
    int start = at;
    boolean isShort = isNumber() && skipNumber() && at - start <= SAFE_DIGITS;
    boolean fits = isShort && integer(start) == (int) integer(start);
    at = start;
    return fits;
  }

  public int int32() throws IOException {
    String otherwise = "not a 32-bit integer";
    long value = int64(otherwise);
    take(value == (int) value, otherwise);
    return (int) value;
  }

  public long int64() throws IOException {
    return int64("not a 64-bit integer");
  }

  /** Reads a number of up to nine digits alone; -1, and reads nothing, for any other value. */
  int natural() {
    int value = isDigit(first) ? skipNatural() : -1;
    first = value < 0 ? first : END;
    return value;
  }

  private long int64(String otherwise) throws IOException {
    int natural = natural();
    if (natural >= 0) {
      return natural;
    }
    int start = skipInteger(otherwise);
    if (at - start > SAFE_DIGITS) {
      try {
        return Long.parseLong(new String(text, start, at - start, UTF_8));
      } catch (NumberFormatException e) {
        throw new JsonTypeException(otherwise);
      }
    }
    return integer(start);
  }

  /** The short integer that was skipped from there. */
  private long integer(int start) {
    boolean negative = text[start] == '-';
    long value = 0;
    for (int i = negative ? start + 1 : start; i < at; i++) {
      value = 10 * value + text[i] - '0';
    }
    return negative ? -value : value;
  }

  BigInteger integer() throws IOException {
    int start = skipInteger("not an integer");
    return new BigInteger(new String(text, start, at - start, UTF_8));
  }

  /** Returns where it begins. */
  private int skipInteger(String otherwise) throws IOException {
    int start = at;
    take(isNumber(), otherwise);
    take(skipNumber(), otherwise);
    return start;
  }

  boolean isNumber() {
    return first == '-' || isDigit(first);
  }

  /** The text of this value. */
  public byte[] copy() throws IOException {

    int start = at;
    first = END;
    skipValue();
    requireUtf8(start);
    return Arrays.copyOfRange(text, start, at);
  }

  /** The scanner has only counted each character's bytes. */
  private void requireUtf8(int start) throws JsonTypeException {
    if (beyondAscii) {
      byte[] again = new String(text, start, at - start, UTF_8).getBytes(UTF_8);
      take(Arrays.equals(text, start, at, again, 0, again.length), "not UTF-8");
    }
  }
}
