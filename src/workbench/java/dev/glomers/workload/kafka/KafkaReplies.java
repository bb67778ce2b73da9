package dev.glomers.workload.kafka;

import dev.glomers.protocol.Message;
import dev.glomers.protocol.text.JsonReader;
import dev.glomers.workload.Schema;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses the replies that nodes send to a {@link KafkaClient}. Each method throws an {@link
 * IllegalArgumentException} if the reply is malformed.
 */
final class KafkaReplies {
  private KafkaReplies() {}

  static SendOk parseSendOk(Message reply) {
    return Schema.readPayload(reply, "offset", in -> new SendOk(readOffset(in)));
  }

  /**
   * Returns one batch for each key in a {@code poll_ok}, including keys without messages.
   *
   * <p>A node may return keys that the client did not request. Such a key is kept if it is lower
   * than some requested key, which proves that it exists, because keys are created in ascending
   * order. Any other key is skipped.
   *
   * @param requestedOffsets the offset from which the client polled each key
   * @param onUnknownKey runs once for each skipped key
   */
  static List<Batch> parsePollOk(
      Message reply, Map<Integer, Long> requestedOffsets, Runnable onUnknownKey) {
    return Schema.readPayload(reply, "msgs", in -> readBatches(in, requestedOffsets, onUnknownKey));
  }

  private static List<Batch> readBatches(
      JsonReader in, Map<Integer, Long> requestedOffsets, Runnable onUnknownKey)
      throws IOException {
    List<Batch> batches = new ArrayList<>();
    in.forEachField(
        name -> {
          Integer key = parseKey(name);
          if (key == null || !isKnownToExist(key, requestedOffsets)) {
            onUnknownKey.run();
            return;
          }
          List<LogEntry> entries = new ArrayList<>();
          Schema.readList(in, index -> entries.add(readEntry(in)));
          // A key that the client did not request may begin at any offset.
          long firstOffset = entries.isEmpty() ? 0 : entries.get(0).offset();
          batches.add(new Batch(key, requestedOffsets.getOrDefault(key, firstOffset), entries));
        });
    return batches;
  }

  private static boolean isKnownToExist(int key, Map<Integer, Long> requestedOffsets) {
    return requestedOffsets.containsKey(key)
        || requestedOffsets.keySet().stream().anyMatch(requestedKey -> key < requestedKey);
  }

  /** Reads an {@code [offset, message]} pair. */
  private static LogEntry readEntry(JsonReader in) throws IOException {
    in.startArray();
    in.nextElement();
    long offset = readOffset(in);
    in.nextElement();
    int message = in.readInt();
    if (in.nextElement()) {
      throw new IllegalArgumentException("an [offset, message] pair has more than two elements");
    }
    return new LogEntry(offset, message);
  }

  private static long readOffset(JsonReader in) throws IOException {
    long offset = in.readLong();
    if (offset < 0) {
      throw new IllegalArgumentException("an offset must not be negative, but is " + offset);
    }
    return offset;
  }

  /**
   * Returns the offset of each key in a {@code list_committed_offsets_ok}. A node may list more
   * keys than the client requested. A negative offset means "no commit" and is left out.
   */
  static Map<Integer, Long> parseListCommittedOffsetsOk(Message reply) {
    return Schema.readPayload(reply, "offsets", KafkaReplies::readCommittedOffsets);
  }

  private static Map<Integer, Long> readCommittedOffsets(JsonReader in) throws IOException {
    Map<Integer, Long> offsets = new LinkedHashMap<>();
    in.forEachField(
        name -> {
          Integer key = parseKey(name);
          long offset = in.readLong();
          if (key != null && offset >= 0) {
            offsets.put(key, offset);
          }
        });
    return offsets;
  }

  /** Returns the key that a JSON field name denotes, or null if it is not a non-negative int. */
  private static @Nullable Integer parseKey(String name) {
    try {
      int key = Integer.parseUnsignedInt(name);
      return key >= 0 ? key : null;
    } catch (NumberFormatException notANumber) {
      return null;
    }
  }
}
