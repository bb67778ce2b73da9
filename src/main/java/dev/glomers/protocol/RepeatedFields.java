package dev.glomers.protocol;

import com.fasterxml.jackson.core.JsonToken;
import dev.glomers.protocol.text.JsonBuffer;
import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Removes all but the last value of each repeated field from JSON.
 *
 * <p>Both bindings convert fields as they meet them, so they may fail on a value that a later one
 * replaces. Jackson also fails on any field that is repeated after a record is complete. Repeated
 * fields are rare, so they are removed only after a conversion has failed.
 */
final class RepeatedFields {
  /** Deeper values are copied unchanged, which bounds the recursion. */
  private static final int MAX_DEPTH = 100;

  private boolean found;

  private RepeatedFields() {}

  /** Returns the text without repetitions, or null if it repeats no field or is not JSON. */
  static byte @Nullable [] remove(byte[] text, int offset, int length) {
    RepeatedFields repeated = new RepeatedFields();
    try {
      byte[] copy = JsonReader.read(text, offset, length, reader -> repeated.copy(reader, 0));
      return repeated.found ? copy : null;
    } catch (IOException notJson) {
      return null;
    }
  }

  private byte[] copy(JsonReader reader, int depth) throws IOException {
    JsonToken token = reader.token();
    if (token == null || !token.isStructStart() || depth > MAX_DEPTH) {
      return reader.readRawValue();
    }
    JsonBuffer out = new JsonBuffer();
    if (token == JsonToken.START_ARRAY) {
      out.put('[');
      reader.forEachElement(index -> out.commaUnlessFirst().raw(copy(reader, depth + 1)));
      out.put(']');
    } else {
      Map<String, byte[]> fields = new LinkedHashMap<>();
      reader.forEachField(
          name -> {
            if (fields.put(name, copy(reader, depth + 1)) != null) {
              found = true;
            }
          });
      out.object(fields);
    }
    return out.toByteArray();
  }
}
