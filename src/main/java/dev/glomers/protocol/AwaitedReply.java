package dev.glomers.protocol;

import java.util.Arrays;

/**
 * The beginning of a node's replies of one type to a client. A line of {@link Codec#encode} that
 * begins so is read only from the body's own fields on, and these once, when the body is requested.
 */
public final class AwaitedReply {
  private final String src;
  private final String dest;
  private final String type;

  /** Up to the number of the request. */
  private final byte[] head;

  private final int bodyOffset;

  private record Nothing() {}

  public AwaitedReply(String src, String dest, String type) {
    this.src = src;
    this.dest = dest;
    this.type = type;

    Heading heading = new Heading(src, dest, type, Nothing.class, null);
    bodyOffset = heading.bodyOffset;
    JsonWriter line = new JsonWriter().write(heading.text).write(Message.IN_REPLY_TO);
    head = Arrays.copyOf(line.bytes(), line.length());
  }

  public String type() {
    return type;
  }

  /**
   * Reads a line of {@link Codec#encode} without its end; the rest of an expected one unchecked.
   */
  public Message decode(byte[] line) {
    long inReplyTo =
        Arrays.mismatch(head, line) == head.length
            ? new JsonScanner(line, head.length, line.length - head.length).skipNatural()
            : -1;
    if (inReplyTo < 0) {
      return Codec.decode(line, 0, line.length);
    }
    // The envelope's brace comes after the body.
    int bodyLength = line.length - 1 - bodyOffset;
    return new Message(src, dest, type, null, inReplyTo, line, bodyOffset, bodyLength, null, null);
  }
}
