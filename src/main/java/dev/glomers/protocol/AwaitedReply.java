package dev.glomers.protocol;

/** The sender, destination and type of a reply that a client is waiting for. */
// TRANSITIONAL: keep the expected type as a String, and call Codec.decodeReplyHeader(line).
public record AwaitedReply(String src, String dest, String type) {
  /** Decodes a whole line, whether or not it is the expected reply. */
  public Message decode(byte[] line) {
    return Codec.decodeReplyHeader(line);
  }
}
