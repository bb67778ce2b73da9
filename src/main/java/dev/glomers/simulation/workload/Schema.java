package dev.glomers.simulation.workload;

import dev.glomers.protocol.JsonReader;
import dev.glomers.protocol.Message;
import java.io.IOException;

/**
 * What Maelstrom reads of what a node writes. That depends on the receiver, and nothing else of a
 * line is judged:
 *
 * <ul>
 *   <li>the network reads {@code src}, {@code dest} and {@code id}, and allows no field besides
 *       these and the body;
 *   <li>the answer to {@code init}: the type;
 *   <li>a service: the type, {@code msg_id}, which goes back as it came, and the fields that the
 *       operation uses, where a missing one is null. A type that it does not know gets no answer;
 *   <li>another node: nothing;
 *   <li>a client: {@code in_reply_to}, without which the message is no answer; of an error the
 *       code; and of every other answer all fields. It may have {@code msg_id}, an integer, and
 *       must have its own field, if there is one:
 * </ul>
 *
 * <pre>{@code
 * echo_ok                    echo      anything
 * generate_ok                id        anything
 * read_ok of broadcast       messages  a list
 * read_ok of g-set           value     a list
 * read_ok of a counter       value     an integer
 * read_ok of lin-kv          value     anything
 * send_ok                    offset    an integer
 * poll_ok                    msgs      a map of lists of [integer, anything]
 * list_committed_offsets_ok  offsets   a map of integers
 * txn_ok                     txn       a list of ["r", anything, anything] and such
 * topology_ok, broadcast_ok, add_ok, write_ok, cas_ok, commit_offsets_ok: none
 * }</pre>
 *
 * <p>A list may be null. A map may have any keys, and an integer any size. After an answer with
 * anything else the client does not know what became of its request.
 */
public final class Schema {
  private Schema() {}

  /**
   * The own field of an answer to a client.
   *
   * @throws IllegalArgumentException naming the rule that the answer breaks
   */
  public static <R> R read(Message reply, String field, JsonReader.Value<R> value) {
    return reply.closedBody(field, value);
  }

  /** Reads a list, which may be null. */
  public static void list(JsonReader in, JsonReader.Element element) throws IOException {
    if (!in.isNull()) {
      in.elements(element);
    }
  }
}
