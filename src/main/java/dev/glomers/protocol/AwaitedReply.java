package dev.glomers.protocol;

import java.util.Arrays;

/**
 * The beginning of a node's replies of one type to a client. A line of {@link Codec#encode} that
 * begins so is read only from the body's own fields on, and these once, when the body is requested.
 */
public final class AwaitedReply {
  private final Heading heading;

  /** Up to the number of the request. */
  private final byte[] head;

  private record Nothing() {}

  public AwaitedReply(String src, String dest, String type) {
    heading = new Heading(src, dest, type, Nothing.class, null);
    JsonWriter line = new JsonWriter().write(heading.text).write(Message.IN_REPLY_TO);
    head = Arrays.copyOf(line.bytes(), line.length());
  }

  public String type() {
    return heading.type;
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
    int bodyLength = line.length - 1 - heading.bodyOffset;
    return new Message(
        heading.src,
        heading.dest,
        heading.type,
        null,
        inReplyTo,
        line,
        heading.bodyOffset,
        bodyLength,
        null,
        null);
  }
}
