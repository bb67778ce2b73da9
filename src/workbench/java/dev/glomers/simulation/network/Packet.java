package dev.glomers.simulation.network;

import dev.glomers.part.NodeNames;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.protocol.wire.HeaderScanner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An encoded message in flight on the simulated network. Packets are ordered by the time when they
 * are due, and then by ID.
 *
 * @param id the packet's number, counted from 0 in the order in which a run sends its packets
 * @param src the ID of the sender
 * @param dest the ID of the receiver
 * @param line the message as JSON in UTF-8, without a line terminator; it must not be modified
 * @param dueNanos the time of sending plus the latency. The packet arrives later if it has to wait
 *     behind another packet.
 */
@SuppressWarnings("ArrayRecordComponent") // Nothing changes the array, and a copy would be slow.
public record Packet(long id, String src, String dest, byte[] line, long dueNanos)
    implements Comparable<Packet> {
  private static final String BODY_LABEL = "\"body\":";

  /**
   * Encodes a message as JSON without a line terminator, which is the form of {@link #line}.
   *
   * @param writer a buffer that the sender reuses for all its messages; its contents are replaced
   * @param msgId the ID of a request, or null if the message expects no reply
   * @param inReplyTo the ID of the request that this message answers, or null if it is no reply
   */
  public static byte[] encodeLine(
      JsonWriter writer,
      String src,
      String dest,
      @Nullable Long msgId,
      @Nullable Object inReplyTo,
      Record body) {
    writer.clear();
    Codec.encode(writer, src, dest, msgId, inReplyTo, body);
    return Arrays.copyOf(writer.bytes(), writer.length() - 1);
  }

  @Override
  public int compareTo(Packet other) {
    int byTime = Long.compare(dueNanos, other.dueNanos);
    return byTime != 0 ? byTime : Long.compare(id, other.id);
  }

  /** Decodes the message. Its body is parsed only when the caller requests it. */
  public Message message() {
    return HeaderScanner.decode(src, dest, line);
  }

  /** Returns the JSON text of the message's body, which must be the last field of the line. */
  public String body() {
    String text = new String(line, StandardCharsets.UTF_8);
    return text.substring(text.indexOf(BODY_LABEL) + BODY_LABEL.length(), text.length() - 1);
  }

  /** Returns whether the sender or the receiver is a client. */
  public boolean involvesClient() {
    return isClient(src) || isClient(dest);
  }

  /** Returns whether an ID names a client. As in Maelstrom, such IDs begin with {@code c}. */
  public static boolean isClient(String id) {
    return id.startsWith("c");
  }

  /** Returns whether an ID names a node, and not a client or a service. */
  public static boolean isNode(@Nullable String id) {
    return id != null && !id.isEmpty() && !isClient(id) && !NodeNames.isService(id);
  }
}
