package dev.glomers.protocol;

import java.util.Arrays;

/**
 * The beginning of a reply, known before it comes. A line of {@link Codec#encode} that begins so is
 * read only from the body's own fields on, and these once, when the body is requested.
 */
public final class AwaitedReply {
  private final String src;
  private final String dest;
  private final String type;
  private final long inReplyTo;
  private final byte[] head;
  private final int bodyOffset;

  private record Nothing() {}

  public AwaitedReply(String src, String dest, String type, long inReplyTo) {
    this.src = src;
    this.dest = dest;
    this.type = type;
    this.inReplyTo = inReplyTo;
    JsonWriter line = new JsonWriter();
    bodyOffset = Codec.encode(line, src, dest, type, null, inReplyTo, new Nothing());
    head = Arrays.copyOf(line.bytes(), line.length() - Codec.END.length);
  }

  public String type() {
    return type;
  }

  public boolean isAnsweredBy(Message message) {
    return message.inReplyTo() != null && message.inReplyTo() == inReplyTo;
  }

  /**
   * Reads a line of {@link Codec#encode} without its end; the rest of an expected one unchecked.
   */
  public Message decode(byte[] line) {
    // A further digit makes it the number of another request.
    if (Arrays.mismatch(head, line) != head.length || Character.isDigit(line[head.length])) {
      return Codec.decode(line, 0, line.length);
    }
    // The envelope's brace comes after the body.
    int bodyLength = line.length - 1 - bodyOffset;
    return new Message(src, dest, type, null, inReplyTo, line, bodyOffset, bodyLength, null, null);
  }
}
