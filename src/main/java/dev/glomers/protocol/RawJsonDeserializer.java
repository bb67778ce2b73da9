package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;

/**
 * Reads a {@link Json} inside a type that the mapper handles. The mapper may have buffered the
 * tokens, so the text is rebuilt from them. The result equals the original and keeps the digits of
 * its numbers and the order of its fields, but not its whitespace and unnecessary escapes.
 */
final class RawJsonDeserializer extends JsonDeserializer<Json> {
  @Override
  public Json deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    JsonWriter out = new JsonWriter();
    copyValue(parser, out);
    return Json.ofTrustedText(out.toString());
  }

  /** The parser limits the depth of nesting, and so the depth of this recursion. */
  private static void copyValue(JsonParser parser, JsonWriter out) throws IOException {
    switch (parser.currentToken()) {
      case START_OBJECT -> {
        out.put('{');
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          out.writeCommaUnlessFirst();
          out.string(parser.currentName()).put(':');
          parser.nextToken();
          copyValue(parser, out);
        }
        out.put('}');
      }
      case START_ARRAY -> {
        out.put('[');
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          out.writeCommaUnlessFirst();
          copyValue(parser, out);
        }
        out.put(']');
      }
      case VALUE_STRING -> out.string(parser.getText());
      default -> out.writeRaw(parser.getText().getBytes(UTF_8));
    }
  }

  @Override
  public Json getNullValue(DeserializationContext context) {
    return Json.NULL;
  }
}
