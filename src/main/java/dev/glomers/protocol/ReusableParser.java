package dev.glomers.protocol;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.JsonReadContext;
import com.fasterxml.jackson.core.json.UTF8StreamJsonParser;
import com.fasterxml.jackson.core.sym.ByteQuadsCanonicalizer;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.io.IOException;

/**
 * Jackson's UTF-8 parser, extended so that one instance can parse many byte arrays in turn.
 *
 * <p>Each thread reuses one parser, because a simulation parses millions of short messages. With
 * {@code JsonFactory.createParser} for every message, a sweep (a run of many seeds) of part 6c
 * takes 9 % more CPU time.
 *
 * <p>Names that begin with an underscore are Jackson's protected members. Check their use here when
 * upgrading Jackson.
 */
final class ReusableParser extends UTF8StreamJsonParser {
  /**
   * A thread replaces its parser after this many bytes of input. A parser keeps every field name
   * that it has seen and the largest buffers that it has needed, so the limit bounds its memory.
   */
  private static final long MAX_BYTES_PARSED = 1 << 20;

  /** A payload may be of any size. {@link JsonReader} limits the depth of nesting itself. */
  private static final StreamReadConstraints NO_LIMITS =
      StreamReadConstraints.builder()
          .maxNestingDepth(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .maxNumberLength(Integer.MAX_VALUE)
          .maxStringLength(Integer.MAX_VALUE)
          .build();

  /** With none of Jackson's optional features, the parser accepts only standard JSON. */
  private static final int NO_FEATURES = 0;

  private static final ThreadLocal<ReusableParser> OF_THREAD = new ThreadLocal<>();

  private final JsonReadContext rootContext = _parsingContext;

  /** The total length of all inputs that this parser has been given. */
  private long bytesParsed;

  /** The array index at which this parser began to read its current input. */
  private int inputStart;

  /** True from {@link #acquire} until {@link #release}. */
  private boolean inUse;

  /** True while the parser is inside a value whose strings and field names nobody will read. */
  private boolean skipping;

  private ReusableParser() {
    super(
        new IOContext(
            NO_LIMITS,
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            new BufferRecycler(),
            ContentReference.unknown(),
            /* managedResource= */ false),
        NO_FEATURES,
        /* in= */ null,
        /* codec= */ null,
        ByteQuadsCanonicalizer.createRoot()
            .makeChild(JsonFactory.Feature.INTERN_FIELD_NAMES.getMask()),
        NO_BYTES,
        /* start= */ 0,
        /* end= */ 0,
        /* bytesPreProcessed= */ 0,
        /* bufferRecyclable= */ false);
  }

  /**
   * Returns a parser positioned before {@code text[start]}, which the caller must {@link #release}.
   * If the thread's parser is in use, because one parse runs inside another, a new parser replaces
   * it.
   */
  static ReusableParser acquire(byte[] text, int start, int end) {
    ReusableParser parser = OF_THREAD.get();
    if (parser == null || parser.inUse) {
      parser = new ReusableParser();
      OF_THREAD.set(parser);
    }
    parser.reset(text, start, end);
    return parser;
  }

  /** Discards all state of the previous parse, which may have ended anywhere, even in an error. */
  private void reset(byte[] text, int start, int end) {
    inUse = true;
    skipping = false;
    bytesParsed += end - start;
    inputStart = start;
    _inputBuffer = text;
    _inputPtr = start;
    _inputEnd = end;
    _currToken = null;
    _tokenIncomplete = false;
    _parsingContext = rootContext;
    rootContext.reset(JsonStreamContext.TYPE_ROOT, /* lineNr= */ 1, /* colNr= */ 0);
  }

  /**
   * Returns the parser to continue with: this one, or after {@link #MAX_BYTES_PARSED} bytes of one
   * long input a new one at the same position. Jackson copies its table of field names whenever the
   * table grows by a fixed amount, so a single parser would take quadratic time for such an input.
   */
  ReusableParser renewIfExhausted() throws IOException {
    // After a field name, Jackson has already consumed the start of the field's value.
    if (_inputPtr - inputStart <= MAX_BYTES_PARSED || _currToken == JsonToken.FIELD_NAME) {
      return this;
    }
    skipString();
    ReusableParser successor = acquire(_inputBuffer, _inputPtr, _inputEnd);
    successor._parsingContext = _parsingContext;
    return successor;
  }

  /** Makes this parser available for the thread's next parse. */
  void release() {
    inUse = false;
    _inputBuffer = NO_BYTES;
    if (bytesParsed > MAX_BYTES_PARSED) {
      OF_THREAD.remove();
    }
  }

  /** Does nothing. Jackson calls this method at the end of its input, to free the buffers. */
  @Override
  public void close() {}

  /** Returns the array index of the first byte of the current value. */
  int valueStart() {
    return (int) _tokenInputTotal - 1;
  }

  /** Returns the array index of the first byte of the current field name. */
  int nameStart() {
    return _nameStartOffset - 1;
  }

  /** Returns the array index of the first byte that the parser has not consumed. */
  int position() {
    return _inputPtr;
  }

  /** Consumes the rest of the current token, if it is a string, without decoding it. */
  void skipString() throws IOException {
    if (_tokenIncomplete) {
      _skipString();
    }
  }

  /** Advances to the next token of a value that is being skipped. */
  JsonToken skipToken() throws IOException {
    skipping = true;
    JsonToken token = nextToken();
    skipping = false;
    if (token == JsonToken.FIELD_NAME) {
      rejectPaddingByteInName();
    }
    return token;
  }

  /**
   * Rejects the byte 0xff, which is never valid in UTF-8. Jackson's table of field names pads its
   * keys with that byte, so Jackson would mistake 0xff followed by "a" for the name "a" if it had
   * seen "a" before. The result of a parse would then depend on earlier parses.
   */
  private void rejectPaddingByteInName() throws JsonParseException {
    for (int i = nameStart(); i < valueStart(); i++) {
      if (_inputBuffer[i] == (byte) 0xff) {
        throw invalidUtf8InName();
      }
    }
  }

  /** Returns the error for a current field name that is not valid UTF-8. */
  JsonParseException invalidUtf8InName() {
    return new JsonParseException(this, "Invalid UTF-8 in a field name");
  }

  /**
   * Hides escaped surrogates while skipping. JSON's grammar allows an unpaired surrogate in a field
   * name, so a payload may contain one, but Jackson would reject it.
   */
  @Override
  protected char _decodeEscaped() throws IOException {
    char decoded = super._decodeEscaped();
    return skipping && Character.isSurrogate(decoded) ? '?' : decoded;
  }

  /** Does nothing. {@link JsonReader} checks UTF-8 itself, so that it can name the bad field. */
  @Override
  protected void _reportInvalidUTF8Surrogate(int surrogate) {}
}
