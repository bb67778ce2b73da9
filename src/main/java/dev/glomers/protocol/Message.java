package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/**
 * A received message, which may be malformed.
 *
 * <p>The addresses ({@code src}, {@code dest}) and the body's reserved fields ({@code type}, {@code
 * msg_id}, {@code in_reply_to}) are already decoded. Each of them is null if the line lacks it or
 * gives it the wrong type. The rest of the body stays as bytes until {@link #body} converts it.
 *
 * @param id the sequence number that Maelstrom adds to each message's envelope, or {@link #NO_ID}
 * @param msgId the ID that the sender gave this request; null if the sender wants no reply
 * @param inReplyTo the ID of the request that this message answers; null if it is not a reply
 * @param line the array that contains the message's line, and possibly other lines unless the
 *     message is malformed
 * @param bodyOffset the index in {@code line} at which the body's JSON text starts
 * @param bodyLength the length of the body's JSON text, in bytes
 * @param problem a description of what is wrong with the line; null if the message is deliverable
 */
// The array is shared to avoid copying each line. No code relies on comparing its contents.
@SuppressWarnings("ArrayRecordComponent")
public record Message(
    long id,
    @Nullable String src,
    @Nullable String dest,
    @Nullable String type,
    @Nullable Long msgId,
    @Nullable Long inReplyTo,
    byte[] line,
    int bodyOffset,
    int bodyLength,
    @Nullable String problem) {

  /** The {@link #id} of a message that does not come from Maelstrom. */
  public static final long NO_ID = -1;

  /** Returns a placeholder for a line that was discarded without being parsed. */
  public static Message unreadable(String problem) {
    return new Message(NO_ID, null, null, null, null, null, new byte[0], 0, 0, problem);
  }

  /** Returns a copy of this message with another sequence number. */
  public Message withId(long newId) {
    return new Message(
        newId, src, dest, type, msgId, inReplyTo, line, bodyOffset, bodyLength, problem);
  }

  /**
   * Returns the body as a record. Fields that the record does not declare are ignored.
   *
   * @throws RpcException with {@link ErrorCode#MALFORMED_REQUEST} and the name of the bad field, if
   *     the body does not fit the record
   */
  public <T> T body(Class<T> bodyClass) {
    return ValueReaders.read(line, bodyOffset, bodyLength, ValueReaders.forBody(bodyClass));
  }

  @Override
  public String toString() {
    if (problem != null && (src == null || dest == null || bodyLength == 0)) {
      return new String(line, UTF_8).strip();
    }
    return src + " -> " + dest + " " + new String(line, bodyOffset, bodyLength, UTF_8);
  }

  /** Returns the text of this message, shortened to a length that suits a log line. */
  public String excerpt() {
    int maxLength = 200;
    String text = toString();
    if (text.length() <= maxLength) {
      return text;
    }
    int end = Character.isLowSurrogate(text.charAt(maxLength)) ? maxLength - 1 : maxLength;
    return text.substring(0, end) + "...";
  }
}
