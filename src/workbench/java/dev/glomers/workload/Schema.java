package dev.glomers.workload;

import dev.glomers.protocol.ClosedSchema;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.text.JsonReader;
import java.io.IOException;

/**
 * Helpers that parse a node's replies to clients exactly as strictly as Maelstrom does.
 *
 * <p>The fields that Maelstrom validates in a node's message depend on the receiver. All other
 * content of a message is ignored.
 *
 * <ul>
 *   <li>The network reads {@code src}, {@code dest} and {@code id}. It rejects any field besides
 *       those three and {@code body}.
 *   <li>In the reply to {@code init}, only the type is validated.
 *   <li>A service reads the type, the {@code msg_id} (which it returns unchanged) and the fields
 *       that the operation uses. It takes a missing field as null, and does not reply to a request
 *       of an unknown type.
 *   <li>A message to another node is not validated.
 *   <li>A client reads {@code in_reply_to}, and does not take a message without that field as a
 *       reply. In an error, it reads only the code. In any other reply, it validates all fields:
 *       the reply may have an integer {@code msg_id}, and must have the payload field in this
 *       table.
 * </ul>
 *
 * <pre>{@code
 * reply type                 field     value
 * echo_ok                    echo      anything
 * generate_ok                id        anything
 * read_ok of broadcast       messages  a list
 * read_ok of g-set           value     a list
 * read_ok of a counter       value     an integer
 * read_ok of lin-kv          value     anything
 * send_ok                    offset    an integer
 * poll_ok                    msgs      a map of lists of [integer, anything]
 * list_committed_offsets_ok  offsets   a map of integers
 * txn_ok                     txn       a list of ["r", anything, anything] and similar triples
 * topology_ok, broadcast_ok, add_ok, write_ok, cas_ok, commit_offsets_ok: no payload field
 * }</pre>
 *
 * <p>A list may be null. A map may have any keys, and an integer any size. If a reply breaks these
 * rules, the outcome of the client's operation is unknown.
 */
public final class Schema {
  private Schema() {}

  /** Rejects a reply that fits Maelstrom's schema, but that our checkers cannot interpret. */
  public static final class StricterRuleException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public StricterRuleException(RuntimeException brokenRule) {
      super(brokenRule.getMessage(), brokenRule);
    }
  }

  /**
   * Parses the payload field of a reply to a client, and rejects a reply with any unexpected field.
   *
   * @throws IllegalArgumentException if the reply is malformed; the message names the broken rule
   */
  public static <R> R readPayload(Message reply, String field, JsonReader.ValueReader<R> parser) {
    return ClosedSchema.readField(reply, field, parser);
  }

  /** Reads each element of a JSON array. Like Maelstrom, it takes null as an empty array. */
  public static void readList(JsonReader in, JsonReader.ElementVisitor element) throws IOException {
    if (!in.isNull()) {
      in.forEachElement(element);
    }
  }
}
