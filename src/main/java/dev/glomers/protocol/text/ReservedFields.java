package dev.glomers.protocol.text;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rule for a body whose record declares one of the fields that the protocol reserves.
 *
 * <p>The record's {@code type} replaces the type that is derived from the record's name. The
 * record's {@code msg_id} or {@code in_reply_to} is sent only if the sender has assigned no such ID
 * to the message, because replies are matched with their requests by the assigned IDs.
 */
public final class ReservedFields {
  public static final List<String> NAMES = List.of("type", "msg_id", "in_reply_to");

  private ReservedFields() {}

  /**
   * Checks the JSON text of the {@code type} field that a record declares.
   *
   * @throws IllegalArgumentException if the text is not a string
   */
  public static void requireValidType(Class<?> bodyClass, byte[] json) {
    if (json[0] != '"') {
      throw new IllegalArgumentException(
          "cannot send "
              + bodyClass.getName()
              + " as a message: its field \"type\" is the type of the message and must be a string;"
              + " rename the component if it means something else");
    }
  }

  /**
   * Rewrites the body at the end of a buffer so that each field occurs once.
   *
   * @param bodyStart the index of a JSON object that has the sender's reserved fields first, and
   *     then the fields of the record
   */
  public static void merge(JsonBuffer out, int bodyStart) {
    Map<String, byte[]> fields;
    try {
      fields =
          JsonReader.read(
              out.bytes(), bodyStart, out.length() - bodyStart, ReservedFields::readFields);
    } catch (IOException e) {
      throw new IllegalArgumentException("the body of a message is not JSON: " + e.getMessage(), e);
    }
    out.truncate(bodyStart);
    out.object(fields);
  }

  private static Map<String, byte[]> readFields(JsonReader body) throws IOException {
    Map<String, byte[]> fields = new LinkedHashMap<>();
    body.forEachField(
        name -> {
          if (name.equals("msg_id") || name.equals("in_reply_to")) {
            fields.putIfAbsent(name, body.readRawValue());
          } else {
            fields.put(name, body.readRawValue());
          }
        });
    return fields;
  }
}
