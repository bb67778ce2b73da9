package dev.glomers.protocol;

import dev.glomers.protocol.text.JsonReader;
import dev.glomers.protocol.text.JsonReader.ValueReader;
import dev.glomers.protocol.text.JsonTypeException;
import dev.glomers.protocol.text.JsonTypeException.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a reply as Maelstrom's clients do: the body may contain only the fields of its schema, and
 * the three reserved fields.
 */
public final class ClosedSchema {
  private ClosedSchema() {}

  /**
   * Returns the body as a record, whose components are the schema.
   *
   * @throws IllegalArgumentException if the body violates the schema. The cause is a {@link
   *     JsonTypeException}, unless the body is not even well-formed JSON.
   */
  public static <R extends Record> R read(Message reply, Class<R> bodyClass) {
    RecordReader.Builder builder = ValueReaders.forRecord(bodyClass).newBuilder();
    try {
      readBody(reply, builder::readField);
      return bodyClass.cast(builder.build());
    } catch (IOException e) {
      throw violation(e);
    }
  }

  /**
   * Returns the value of one required field, which is the whole schema.
   *
   * @throws IllegalArgumentException if the body violates the schema, as {@link #read} does
   */
  public static <R> R readField(Message reply, String fieldName, ValueReader<R> valueReader) {
    List<R> values = new ArrayList<>();
    try {
      readBody(
          reply, (name, reader) -> name.equals(fieldName) && values.add(valueReader.read(reader)));
    } catch (IOException e) {
      throw violation(e);
    }
    if (values.isEmpty()) {
      throw violation(JsonTypeException.missingField(fieldName));
    }
    return values.get(values.size() - 1);
  }

  /** Reads the fields that a closed schema allows apart from the reserved ones. */
  private interface SchemaFields {
    /** Reads a field's value and returns true, or returns false if the schema lacks the field. */
    boolean read(String name, JsonReader reader) throws IOException;
  }

  private static void readBody(Message reply, SchemaFields fields) throws IOException {
    boolean hasTrailingValue =
        JsonReader.read(
            reply.line(),
            reply.bodyOffset(),
            reply.bodyLength(),
            reader -> {
              reader.forEachField(
                  name -> {
                    if (!fields.read(name, reader)) {
                      requireReservedField(name, reader);
                    }
                  });
              return reader.skipTrailingValue();
            });
    if (hasTrailingValue) {
      throw new JsonTypeException("more than one JSON value");
    }
  }

  /** Throws unless the field is {@code type}, {@code in_reply_to} or an integer {@code msg_id}. */
  private static void requireReservedField(String name, JsonReader reader)
      throws JsonTypeException {
    switch (name) {
      case "type", "in_reply_to" -> {}
      case "msg_id" -> reader.skipInteger();
      default -> throw new JsonTypeException(Problem.UNKNOWN_FIELD, "not in the protocol");
    }
  }

  private static IllegalArgumentException violation(IOException cause) {
    return new IllegalArgumentException(cause.getMessage(), cause);
  }
}
