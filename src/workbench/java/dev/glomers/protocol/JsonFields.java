package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Splits a JSON object into its fields, without converting their values. */
public final class JsonFields {
  private JsonFields() {}

  /**
   * Parses untrusted text, such as a user's input, as a JSON object.
   *
   * @return the object's fields in their original order, or empty if the text is anything other
   *     than exactly one JSON object
   */
  public static Optional<Map<String, Json>> of(String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    try {
      return JsonReader.read(utf8, 0, utf8.length, JsonFields::readFields);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<Map<String, Json>> readFields(JsonReader reader) throws IOException {
    Map<String, Json> fields = new LinkedHashMap<>();
    reader.forEachField(name -> fields.put(name, Json.read(reader)));
    return reader.skipTrailingValue() ? Optional.empty() : Optional.of(fields);
  }
}
