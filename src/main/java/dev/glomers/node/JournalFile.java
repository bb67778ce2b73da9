package dev.glomers.node;

import static dev.glomers.node.JournalFormat.LENGTH_FIELD_OFFSET;
import static dev.glomers.node.JournalFormat.RECORD_HEADER_SIZE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An open journal file, with blocking methods that write records in the {@link JournalFormat}. The
 * {@link Disk} decides whether a write is synced. The methods fail in two ways:
 *
 * <ul>
 *   <li>After a {@link StorageException.Full}, the journal is unchanged and remains usable.
 *   <li>After an {@link IOException}, the contents on disk are unknown, and the journal must not be
 *       used any more.
 * </ul>
 */
final class JournalFile {
  private static final int INITIAL_BUFFER_SIZE = 64 * 1024;
  private static final int DIRECT_BUFFER_SIZE = 4096;

  private final Disk disk;
  private final Path path;

  /**
   * The temporary file in which a new journal is prepared before it is renamed to {@link #path}.
   */
  private final Path stagingPath;

  private final byte[] headerLine;
  private final Consumer<String> log;

  /** Collects encoded records, so that many small records need only one system call. */
  private ByteBuffer buffer = ByteBuffer.allocate(INITIAL_BUFFER_SIZE);

  /**
   * Passes a small write to the file. The channel would otherwise look up a direct buffer of its
   * own, which takes half as long as the system call itself.
   */
  private final ByteBuffer directBuffer = ByteBuffer.allocateDirect(DIRECT_BUFFER_SIZE);

  private FileChannel file;

  /** The file offset just after the last record, where the next append begins. */
  private long endOffset;

  /** The reason for the last refused write, or null if a write has succeeded since. */
  private @Nullable String loggedFailure;

  /**
   * Opens a journal, replays its records and truncates a torn last write. All replayed records are
   * durable when this constructor returns. A missing journal is created atomically, so a file
   * without a complete header line always counts as damaged.
   *
   * @param log receives a line before every truncation, because damage to a synced last write can
   *     look like a torn write. It also receives the reason for a refused {@link #write}.
   * @throws StorageException if {@link JournalReader#replay} rejects the file
   */
  JournalFile(Disk disk, Path path, String challenge, Consumer<Json> replay, Consumer<String> log)
      throws IOException {
    this.disk = disk;
    this.path = path;
    this.log = log;
    this.headerLine = JournalFormat.headerLine(challenge);
    this.stagingPath = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(stagingPath);
    this.file = Files.notExists(path) ? installNewFile(List.of()) : disk.open(path, READ, WRITE);
    this.endOffset = new JournalReader(path, file).replay(challenge, replay);
    if (endOffset < file.size()) {
      log.accept(
          ("%s: truncating the journal from %s to %s bytes, because its last write is incomplete"
                  + " or damaged. Unless a crash interrupted that write, this node has lost data"
                  + " that it may have acknowledged.")
              .formatted(path, file.size(), endOffset));
      disk.truncate(file, endOffset);
    }
    // The previous process may have been killed between a write and its sync, so the replayed
    // records may exist only in the page cache.
    disk.sync(file);
    syncDirectory();
  }

  /** Appends or replaces records. If the disk refuses them for a new reason, logs that reason. */
  void write(boolean replaces, List<?> records) throws IOException {
    try {
      if (replaces) {
        replace(records);
      } else if (!records.isEmpty()) {
        append(records);
      }
      loggedFailure = null;
    } catch (StorageException.Full e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(loggedFailure)) {
        log.accept(reason);
        loggedFailure = reason;
      }
      throw e;
    }
  }

  /** Appends records and syncs them. If the append fails, its records are removed from the file. */
  void append(List<?> records) throws IOException {
    long startOffset = endOffset;
    try {
      endOffset = writeRecords(file, startOffset, records);
    } catch (IOException e) {
      // The node survives every write error, provided that this rollback succeeds.
      disk.truncate(file, startOffset);
      disk.sync(file);
      throw refusedWrite(e);
    }
    try {
      disk.sync(file);
    } catch (IOException e) {
      // After a failed sync the page cache may hold data that never reaches the disk, while later
      // syncs report success. Truncating keeps a restarted node from trusting that data.
      disk.truncate(file, startOffset);
      throw e;
    }
  }

  /** Replaces all records atomically and durably. */
  void replace(List<?> records) throws IOException {
    FileChannel oldFile = file;
    file = installNewFile(records);
    oldFile.close();
  }

  /**
   * Writes a complete journal to the staging file, syncs it, and renames it to the journal's path.
   * Updates {@link #endOffset} and returns the new file, which is still open.
   */
  private FileChannel installNewFile(List<?> records) throws IOException {
    FileChannel newFile = null;
    long newEndOffset;
    try {
      newFile = disk.open(stagingPath, CREATE, TRUNCATE_EXISTING, READ, WRITE);
      disk.write(newFile, ByteBuffer.wrap(headerLine), 0);
      newEndOffset = writeRecords(newFile, headerLine.length, records);
    } catch (IOException e) {
      if (newFile != null) {
        newFile.close();
        Files.deleteIfExists(stagingPath);
      }
      throw refusedWrite(e);
    }
    disk.sync(newFile);
    disk.rename(stagingPath, path);
    syncDirectory();
    endOffset = newEndOffset;
    return newFile;
  }

  /** Writes records at a file offset without syncing, and returns the offset just after them. */
  private long writeRecords(FileChannel target, long startOffset, List<?> records)
      throws IOException {
    // The file offset at which the buffer's first byte belongs.
    long bufferOffset = startOffset;
    buffer.clear();
    for (Object record : records) {
      Json payload = Json.of(record);
      int recordSize = RECORD_HEADER_SIZE + payload.length();
      if (buffer.remaining() < recordSize) {
        bufferOffset = flushBuffer(target, bufferOffset);
        if (buffer.capacity() < recordSize) {
          buffer = ByteBuffer.allocate(recordSize);
        }
      }
      long recordOffset = bufferOffset + buffer.position();
      boolean startsWrite = recordOffset == startOffset;
      bufferRecord(recordOffset, startsWrite ? -payload.length() : payload.length(), payload);
    }
    return flushBuffer(target, bufferOffset);
  }

  /** Adds one record to the buffer, which must have room for it. */
  private void bufferRecord(long fileOffset, int lengthField, Json payload) {
    int start = buffer.position();
    int recordSize = RECORD_HEADER_SIZE + payload.length();
    buffer.putInt(start + LENGTH_FIELD_OFFSET, lengthField);
    payload.copyTo(buffer.array(), start + RECORD_HEADER_SIZE);
    buffer.putInt(start, JournalFormat.checksum(fileOffset, buffer.array(), start, recordSize));
    buffer.position(start + recordSize);
  }

  /** Writes and empties the buffer, and returns the file offset just after the written bytes. */
  private long flushBuffer(FileChannel target, long offset) throws IOException {
    int byteCount = buffer.position();
    buffer.flip();
    boolean isSmall = byteCount <= DIRECT_BUFFER_SIZE;
    disk.write(target, isSmall ? directBuffer.clear().put(buffer).flip() : buffer, offset);
    buffer.clear();
    return offset + byteCount;
  }

  private void syncDirectory() throws IOException {
    disk.syncDirectory(path.resolveSibling(""));
  }

  private StorageException refusedWrite(IOException cause) {
    // The message alone may be just a path, as that of an AccessDeniedException is.
    return new StorageException.Full("cannot write " + path + ": " + cause);
  }
}
