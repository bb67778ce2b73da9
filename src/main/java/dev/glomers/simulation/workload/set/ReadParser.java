package dev.glomers.simulation.workload.set;

import dev.glomers.protocol.Message;
import dev.glomers.simulation.workload.Schema;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code read_ok}s of one client. Each is long, and as a rule the one before it with a
 * few more values: then only these are parsed.
 */
final class ReadParser {
  private final String field;

  /** The last plain reply, where its values begin and end, and which they are. */
  private byte[] lastLine = {};

  private int lastStart;
  private int lastEnd;
  private ReadValues last = new ReadValues();

  ReadParser(String field) {
    this.field = field;
  }

  /**
   * @throws IllegalArgumentException if it is malformed
   */
  ReadValues parse(Message message) {
    ReadValues plain = parsePlain(message);
    return plain != null ? plain : Schema.read(message, field, ReadValues::read);
  }

  /** Reads it if it is written as our nodes write it, without a blank; null if not. */
  @Nullable ReadValues parsePlain(Message message) {
    byte[] line = message.line();
    byte[] prefix =
        ("{\"type\":\"read_ok\",\"in_reply_to\":" + message.inReplyTo() + ",\"" + field + "\":[")
            .getBytes(StandardCharsets.US_ASCII);
    int start = message.bodyOffset() + prefix.length;
    int end = message.bodyOffset() + message.bodyLength() - 2;
    if (end < start
        || line[end] != ']'
        || !Arrays.equals(line, message.bodyOffset(), start, prefix, 0, prefix.length)) {
      return null;
    }
    int known = start + lastEnd - lastStart;
    boolean continues =
        known > start
            && (known == end || (known < end && line[known] == ','))
            && Arrays.equals(line, start, known, lastLine, lastStart, lastEnd);
    if (continues && known == end) {
      return last;
    }
    ReadValues read = continues ? last.copy() : new ReadValues();
    if (end > start && !add(line, continues ? known + 1 : start, end, read)) {
      return null;
    }
    lastLine = line;
    lastStart = start;
    lastEnd = end;
    last = read;
    return read;
  }

  /** Adds one or more small numbers, joined by commas; false if there is anything else. */
  private static boolean add(byte[] line, int start, int end, ReadValues read) {
    int value = 0;
    int digits = 0;
    for (int i = start; i <= end; i++) {
      int digit = line[i] - '0';
      if (digit >= 0 && digit <= 9) {
        boolean zeroLeads = digits++ > 0 && value == 0;
        value = value * 10 + digit;
        if (zeroLeads || value >= ReadValues.MOST) {
          return false;
        }
      } else if (digits > 0 && (i == end || line[i] == ',')) {
        read.add(value);
        value = 0;
        digits = 0;
      } else {
        return false;
      }
    }
    return true;
  }
}
