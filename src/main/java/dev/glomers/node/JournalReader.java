package dev.glomers.node;

import static dev.glomers.node.JournalFormat.LENGTH_FIELD_OFFSET;
import static dev.glomers.node.JournalFormat.MAGIC;
import static dev.glomers.node.JournalFormat.MAX_PAYLOAD_SIZE;
import static dev.glomers.node.JournalFormat.RECORD_HEADER_SIZE;
import static dev.glomers.node.JournalFormat.VERSION;
import static dev.glomers.node.JournalFormat.VERSION_2_HEADER;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a file in the {@link JournalFormat} during recovery, and distinguishes a torn write from
 * damage.
 *
 * <p>A <em>torn write</em> is a last write that a crash interrupted before its sync. It was never
 * reported as durable, so it can be discarded. <em>Damage</em> is the corruption of a record that
 * had been durable, and the node must refuse to start. When the reader meets an invalid record, it
 * searches the rest of the file for valid records and decides as follows:
 *
 * <ol>
 *   <li>If no valid record follows, the write counts as torn. Damage to the very last record looks
 *       the same, so that record is discarded too.
 *   <li>If a valid record follows that starts a new write, the journal is damaged. A write starts
 *       only after the previous write has been synced, so the invalid record had been durable.
 *   <li>Otherwise only records of the same write follow. The operating system may have stored that
 *       write's later pages but not its earlier ones, and a page that was not stored reads as
 *       zeros. The write was torn if such a hole of zeros lies before the first valid record, and
 *       the journal is damaged if not.
 * </ol>
 */
final class JournalReader {
  /** The smallest unit, in bytes, that a disk either stores completely or not at all. */
  private static final int SECTOR_SIZE = 512;

  /** The number of bytes that are examined to explain why a header line was rejected. */
  private static final int MAX_HEADER_PREVIEW = 512;

  private static final int INITIAL_WINDOW_SIZE = 64 * 1024;

  private final Path path;
  private final FileChannel file;
  private final long fileSize;

  /**
   * A read buffer that caches one section of the file. The section begins at {@link #windowOffset},
   * and the buffer's position is the section's length.
   */
  private ByteBuffer window = ByteBuffer.allocate(INITIAL_WINDOW_SIZE);

  /** The file offset of the first byte in the read buffer. */
  private long windowOffset;

  JournalReader(Path path, FileChannel file) throws IOException {
    this.path = path;
    this.file = file;
    this.fileSize = file.size();
  }

  /**
   * Passes the payload of each record to a consumer, up to the end of the file or a torn write.
   *
   * @return the file offset just after the last replayed record
   * @throws StorageException if the journal is damaged, belongs to another challenge or has an
   *     unknown version
   */
  long replay(String challenge, Consumer<Json> consumer) throws IOException {
    long offset = readHeaderLine(challenge);
    for (int size = validPayloadSize(offset); size > 0; size = validPayloadSize(offset)) {
      consumer.accept(Json.ofTrustedText(readBytes(offset + RECORD_HEADER_SIZE, size)));
      offset += RECORD_HEADER_SIZE + size;
    }
    OptionalLong proof = findProofOfDamage(offset);
    if (proof.isPresent()) {
      throw new StorageException(
          "%s: damaged at offset %s: the record there is invalid, but a valid one follows at %s"
              .formatted(path, offset, proof.getAsLong()));
    }
    return offset;
  }

  /** Returns the first payload that {@link #replay} would pass on, and reads no further. */
  Optional<Json> firstRecord(String challenge) throws IOException {
    long offset = readHeaderLine(challenge);
    int size = validPayloadSize(offset);
    return size > 0
        ? Optional.of(Json.ofTrustedText(readBytes(offset + RECORD_HEADER_SIZE, size)))
        : Optional.empty();
  }

  /** Checks that the challenge may open this journal, and returns the header line's length. */
  private int readHeaderLine(String challenge) throws IOException {
    byte[] expected = JournalFormat.headerLine(challenge);
    if (fileSize >= expected.length && Arrays.equals(readBytes(0, expected.length), expected)) {
      return expected.length;
    }
    byte[] firstBytes = readBytes(0, (int) Math.min(fileSize, MAX_HEADER_PREVIEW));
    String preview = new String(firstBytes, StandardCharsets.UTF_8);
    if (preview.startsWith(VERSION_2_HEADER)) {
      return VERSION_2_HEADER.length();
    }
    throw new StorageException(path + ": " + explainRejectedHeader(preview, challenge));
  }

  private static String explainRejectedHeader(String preview, String challenge) {
    // \PC matches any printable character.
    Matcher otherChallenge = Pattern.compile(MAGIC + VERSION + " (\\PC+)\n").matcher(preview);
    if (otherChallenge.lookingAt()) {
      return "a journal of the challenge %s, not of %s; choose another glomers.data-dir"
          .formatted(otherChallenge.group(1), challenge);
    }
    Matcher unknownVersion = Pattern.compile(MAGIC + "(?![23]\\b)(\\d+)\\s").matcher(preview);
    if (unknownVersion.lookingAt()) {
      return "a journal of version %s; this glomers reads versions 2 to %s"
          .formatted(unknownVersion.group(1), VERSION);
    }
    return "damaged at offset 0: the file does not begin with a journal header";
  }

  /**
   * Searches the bytes after an invalid record for a valid record that rules out a torn write, by
   * the rules in the class comment. Returns the offset of that valid record, if there is one.
   */
  private OptionalLong findProofOfDamage(long invalidOffset) throws IOException {
    boolean foundHole = false;
    long offset = invalidOffset + 1;
    while (offset < fileSize) {
      int payloadSize = validPayloadSize(offset);
      if (payloadSize == 0) {
        offset++;
        continue;
      }
      boolean startsNewWrite = readLengthField(offset) < 0;
      foundHole = foundHole || containsHole(invalidOffset, offset);
      if (startsNewWrite || !foundHole) {
        return OptionalLong.of(offset);
      }
      offset += RECORD_HEADER_SIZE + payloadSize;
    }
    return OptionalLong.empty();
  }

  /**
   * Returns whether a range of the file contains a sector of zeros, which is how a sector reads if
   * it never reached the disk. In the range's first sector, only the bytes from {@code startOffset}
   * on must be zero, because the bytes before them may belong to an earlier write.
   */
  private boolean containsHole(long startOffset, long endOffset) throws IOException {
    long offset = startOffset;
    long sectorEnd = (startOffset / SECTOR_SIZE + 1) * SECTOR_SIZE;
    while (sectorEnd <= endOffset) {
      byte[] sector = readBytes(offset, (int) (sectorEnd - offset));
      if (Arrays.equals(sector, new byte[sector.length])) {
        return true;
      }
      offset = sectorEnd;
      sectorEnd += SECTOR_SIZE;
    }
    return false;
  }

  /**
   * Returns the payload size of the record at a file offset, or 0 if no complete record with a
   * correct checksum begins there.
   */
  private int validPayloadSize(long offset) throws IOException {
    long maxPayloadSize = Math.min(fileSize - offset - RECORD_HEADER_SIZE, MAX_PAYLOAD_SIZE);
    if (maxPayloadSize <= 0) {
      return 0;
    }
    int payloadSize = Math.abs(readLengthField(offset));
    if (payloadSize <= 0 || payloadSize > maxPayloadSize) {
      return 0;
    }
    int recordSize = RECORD_HEADER_SIZE + payloadSize;
    int start = loadIntoWindow(offset, recordSize);
    int checksum = JournalFormat.checksum(offset, window.array(), start, recordSize);
    return window.getInt(start) == checksum ? payloadSize : 0;
  }

  private int readLengthField(long recordOffset) throws IOException {
    int start = loadIntoWindow(recordOffset, RECORD_HEADER_SIZE);
    return window.getInt(start + LENGTH_FIELD_OFFSET);
  }

  private byte[] readBytes(long offset, int count) throws IOException {
    int start = loadIntoWindow(offset, count);
    return Arrays.copyOfRange(window.array(), start, start + count);
  }

  /**
   * Ensures that the read buffer holds {@code count} bytes from a file offset, and returns the
   * index of the first of those bytes in the buffer.
   */
  private int loadIntoWindow(long offset, int count) throws IOException {
    boolean isCached = offset >= windowOffset && offset + count <= windowOffset + window.position();
    if (!isCached) {
      if (window.capacity() < count) {
        window = ByteBuffer.allocate(count);
      }
      window.clear();
      while (window.hasRemaining() && file.read(window, offset + window.position()) > 0) {
        // Keeps reading until the buffer is full or the file ends.
      }
      windowOffset = offset;
    }
    return (int) (offset - windowOffset);
  }
}
