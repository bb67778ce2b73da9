package dev.glomers.protocol.mapper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.glomers.protocol.text.JsonBuffer;
import java.io.IOException;
import java.util.function.Function;

/** Reads and writes a {@code Json} inside a type that the mapper handles. */
final class RawJsonModule {
  private RawJsonModule() {}

  static <J> SimpleModule create(ProtocolTypes<J> types) {
    return new SimpleModule("glomers-raw-json")
        .addSerializer(types.json(), new Serializer())
        .addDeserializer(types.json(), new Deserializer<>(types.jsonOfText()));
  }

  private static final class Serializer extends JsonSerializer<Object> {
    @Override
    public void serialize(Object json, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeRawValue(json.toString());
    }
  }

  /**
   * Rebuilds the text from the tokens, because the mapper may have buffered them. The result equals
   * the original and keeps the digits of its numbers and the order of its fields, but not its
   * whitespace and unnecessary escapes.
   */
  private static final class Deserializer<J> extends JsonDeserializer<J> {
    private final Function<String, J> jsonOfText;

    Deserializer(Function<String, J> jsonOfText) {
      this.jsonOfText = jsonOfText;
    }

    @Override
    public J deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      JsonBuffer out = new JsonBuffer();
      copyValue(parser, out);
      return jsonOfText.apply(out.toString());
    }

    @Override
    public J getNullValue(DeserializationContext context) {
      return jsonOfText.apply("null");
    }
  }

  /** The parser limits the depth of nesting, and so the depth of this recursion. */
  private static void copyValue(JsonParser parser, JsonBuffer out) throws IOException {
    switch (parser.currentToken()) {
      case START_OBJECT -> {
        out.put('{');
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          out.commaUnlessFirst().string(parser.currentName()).put(':');
          parser.nextToken();
          copyValue(parser, out);
        }
        out.put('}');
      }
      case START_ARRAY -> {
        out.put('[');
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          copyValue(parser, out.commaUnlessFirst());
        }
        out.put(']');
      }
      case VALUE_STRING -> out.string(parser.getText());
      default -> out.raw(parser.getText().getBytes(UTF_8));
    }
  }
}
