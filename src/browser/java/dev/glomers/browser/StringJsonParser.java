package dev.glomers.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.UTF8StreamJsonParser;
import com.fasterxml.jackson.core.sym.ByteQuadsCanonicalizer;
import com.fasterxml.jackson.core.util.BufferRecycler;

/**
 * Parses strings with Jackson's byte parser in the browser build. Jackson has separate parsers for
 * bytes and for characters. Messages need the byte parser, and including the character parser too
 * would add 14 KB to the visualizer, whose size is limited to 1 MB.
 */
public final class StringJsonParser extends UTF8StreamJsonParser {
  private static final int NO_FEATURES = 0;
  private static final BufferRecycler BUFFERS = new BufferRecycler();
  private static final ByteQuadsCanonicalizer FIELD_NAMES = ByteQuadsCanonicalizer.createRoot();

  private final byte[] utf8;

  private StringJsonParser(byte[] utf8) {
    super(
        new IOContext(
            StreamReadConstraints.defaults(),
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            BUFFERS,
            ContentReference.unknown(),
            /* managedResource= */ false),
        NO_FEATURES,
        /* in= */ null,
        /* codec= */ null,
        FIELD_NAMES.makeChild(NO_FEATURES),
        utf8,
        /* start= */ 0,
        utf8.length,
        /* bytesPreProcessed= */ 0,
        /* bufferRecyclable= */ false);
    this.utf8 = utf8;
  }

  @Patch(JsonFactory.class)
  public static JsonParser createParser(JsonFactory self, String text) {
    return new StringJsonParser(text.getBytes(UTF_8));
  }

  @Override
  public JsonLocation currentLocation() {
    return withCharOffset(super.currentLocation());
  }

  @Override
  public JsonLocation currentTokenLocation() {
    return withCharOffset(super.currentTokenLocation());
  }

  /** Adds the offset in characters, which callers use as an index into the original string. */
  private JsonLocation withCharOffset(JsonLocation location) {
    int byteOffset = (int) location.getByteOffset();
    int charOffset = new String(utf8, 0, byteOffset, UTF_8).length();
    return new JsonLocation(
        location.contentReference(),
        byteOffset,
        charOffset,
        location.getLineNr(),
        location.getColumnNr());
  }
}
