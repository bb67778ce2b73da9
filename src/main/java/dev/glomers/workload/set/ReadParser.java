package dev.glomers.workload.set;

import dev.glomers.protocol.Message;
import dev.glomers.workload.Schema;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code read_ok} replies that one client receives.
 *
 * <p>Every reply lists the whole set, so parsing each reply in full takes time quadratic in the
 * number of operations, and makes a sweep of part 3d about 40 % slower. A reply usually repeats the
 * previous reply's list with a few elements appended. The fast path recognizes that case by
 * comparing bytes, and parses only the appended elements. It accepts only the exact layout that
 * this project's nodes write; every other reply goes to the general JSON parser.
 */
final class ReadParser {
  private final String elementsField;

  /** The text between the brackets of the last list that the fast path accepted. */
  private byte[] previousList = {};

  /** The values in {@link #previousList}. */
  private ReadResult previousResult = ReadResult.EMPTY;

  ReadParser(String elementsField) {
    this.elementsField = elementsField;
  }

  /**
   * Returns the values in a {@code read_ok}.
   *
   * @throws IllegalArgumentException if the reply is malformed
   */
  ReadResult parse(Message reply) {
    ReadResult result = tryFastPath(reply);
    return result != null ? result : Schema.readPayload(reply, elementsField, ReadResult::read);
  }

  /** Parses a reply and remembers its list, or returns null if the fast path does not apply. */
  @Nullable ReadResult tryFastPath(Message reply) {
    byte[] list = listText(reply);
    if (list == null) {
      return null;
    }
    ReadResult result;
    if (Arrays.equals(list, previousList)) {
      result = previousResult;
    } else if (extendsPreviousList(list)) {
      result = parseElements(list, previousList.length + 1, previousResult);
    } else {
      result = list.length == 0 ? ReadResult.EMPTY : parseElements(list, 0, ReadResult.EMPTY);
    }
    if (result != null) {
      previousList = list;
      previousResult = result;
    }
    return result;
  }

  /**
   * Returns the text between the brackets of a body such as {@code
   * {"type":"read_ok","in_reply_to":7,"messages":[1,2]}}, or null if the body has another layout.
   */
  private byte @Nullable [] listText(Message reply) {
    String opening =
        "{\"type\":\"read_ok\",\"in_reply_to\":"
            + reply.inReplyTo()
            + ",\""
            + elementsField
            + "\":[";
    byte[] prefix = opening.getBytes(StandardCharsets.US_ASCII);
    byte[] line = reply.line();
    int listStart = reply.bodyOffset() + prefix.length;
    int listEnd = reply.bodyOffset() + reply.bodyLength() - "]}".length();
    boolean hasLayout =
        listStart <= listEnd
            && line[listEnd] == ']'
            && Arrays.equals(line, reply.bodyOffset(), listStart, prefix, 0, prefix.length);
    return hasLayout ? Arrays.copyOfRange(line, listStart, listEnd) : null;
  }

  /** Returns whether a list consists of the previous list, a comma, and further text. */
  private boolean extendsPreviousList(byte[] list) {
    int length = previousList.length;
    return length > 0
        && length < list.length
        && list[length] == ','
        && Arrays.equals(list, 0, length, previousList, 0, length);
  }

  /**
   * Returns {@code prefix} extended by the comma-separated elements from {@code start} to the end
   * of the list, or null if that text contains anything else.
   */
  private static @Nullable ReadResult parseElements(byte[] list, int start, ReadResult prefix) {
    ReadResult.Builder builder = new ReadResult.Builder(prefix);
    int value = 0;
    int digitCount = 0;
    for (int i = start; i <= list.length; i++) {
      boolean endsElement = i == list.length || list[i] == ',';
      if (endsElement && digitCount > 0) {
        builder.add(value);
        value = 0;
        digitCount = 0;
      } else if (!endsElement && list[i] >= '0' && list[i] <= '9') {
        boolean hasLeadingZero = digitCount > 0 && value == 0;
        value = 10 * value + (list[i] - '0');
        digitCount++;
        if (hasLeadingZero || value > ReadResult.MAX_ELEMENT) {
          return null;
        }
      } else {
        return null;
      }
    }
    return builder.build();
  }
}
