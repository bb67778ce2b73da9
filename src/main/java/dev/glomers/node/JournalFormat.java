package dev.glomers.node;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The layout of a journal file, the write-ahead log of one node. {@link JournalFile} writes this
 * format, and {@link JournalReader} reads it.
 *
 * <p>A journal begins with a header line in UTF-8, which gives the format's version and the name of
 * the challenge that wrote the journal. Any number of records follow, with no padding:
 *
 * <pre>
 * glomers journal 3 kafka\n
 * +----------+---------+--------------------+
 * | checksum | length  | payload            |   one record
 * | 4 bytes  | 4 bytes | abs(length) bytes  |
 * +----------+---------+--------------------+
 * </pre>
 *
 * <ul>
 *   <li>The <b>payload</b> is one JSON value in UTF-8.
 *   <li>The <b>length</b> is the size of the payload as a big-endian integer. It is negated in the
 *       first record of each write, where a write is a group of records that share one sync.
 *       Recovery uses these marks to distinguish a torn write from damage.
 *   <li>The <b>checksum</b> is a big-endian integer too. It is the CRC-32C of the length and the
 *       payload, XORed with the upper and the lower 32 bits of the record's offset in the file. A
 *       copy of a record at another offset is therefore invalid.
 * </ul>
 *
 * <p>Version 2 has the same records, but its header line is just {@code glomers journal 2}, so any
 * challenge can open it. A journal of version 2 becomes version 3 when its contents are replaced.
 */
final class JournalFormat {
  /** The text with which the header line of every version begins. */
  static final String MAGIC = "glomers journal ";

  static final String VERSION = "3";
  static final String VERSION_2_HEADER = MAGIC + "2\n";

  /** The position of the length field within a record. The checksum field precedes it. */
  static final int LENGTH_FIELD_OFFSET = 4;

  /** The number of bytes that precede a record's payload: the checksum and the length. */
  static final int RECORD_HEADER_SIZE = 8;

  /**
   * The largest payload that a reader accepts, in bytes. A larger length marks an invalid record.
   */
  static final int MAX_PAYLOAD_SIZE = 1 << 30;

  private JournalFormat() {}

  /** Returns the header line of a new journal for a challenge, including the line break. */
  static byte[] headerLine(String challenge) {
    return (MAGIC + VERSION + " " + challenge + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Computes the checksum of a record that is held in a buffer.
   *
   * @param fileOffset the offset of the record's first byte in the file
   * @param recordStart the index of the record's first byte in {@code buffer}
   * @param recordSize the size of the record in bytes, including its checksum and length fields
   */
  static int checksum(long fileOffset, byte[] buffer, int recordStart, int recordSize) {
    CRC32C crc = new CRC32C();
    crc.update(buffer, recordStart + LENGTH_FIELD_OFFSET, recordSize - LENGTH_FIELD_OFFSET);
    // Long.hashCode is specified as the XOR of the upper and the lower 32 bits.
    return (int) crc.getValue() ^ Long.hashCode(fileOffset);
  }
}
