package dev.glomers.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * The file system operations with which a journal is written. Tests override these methods to
 * simulate a slow, full or failing disk.
 */
class Disk {
  private static final long LOCK_RETRY_DELAY_NANOS = 100_000_000;

  /** Opens a file, but not through a symbolic link. A new file is accessible to its owner only. */
  FileChannel open(Path file, StandardOpenOption... options) throws IOException {
    Set<OpenOption> allOptions = new HashSet<>(Set.of(options));
    allOptions.add(LinkOption.NOFOLLOW_LINKS);
    return FileChannel.open(
        file,
        allOptions,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  /** Writes all remaining bytes of the buffer to the file, starting at the given file offset. */
  void write(FileChannel file, ByteBuffer bytes, long offset) throws IOException {
    long nextOffset = offset;
    while (bytes.hasRemaining()) {
      nextOffset += file.write(bytes, nextOffset);
    }
  }

  void truncate(FileChannel file, long length) throws IOException {
    file.truncate(length);
  }

  /** Makes a file's contents durable, and also its metadata, which includes the file's length. */
  void sync(FileChannel file) throws IOException {
    file.force(true);
  }

  /** Renames a file atomically, and replaces any existing file with the new name. */
  void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Makes the creation and renaming of the files in a directory durable. */
  void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Tries to take an exclusive lock on a file, which lasts until the channel is closed. Returns
   * false if another process, or another channel in this process, holds the lock.
   */
  boolean tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  void sleepBeforeLockRetry() {
    LockSupport.parkNanos(LOCK_RETRY_DELAY_NANOS);
  }

  /** A disk that skips every sync. Its writes survive a kill, but not a crash of the machine. */
  static class Unsynced extends Disk {
    @Override
    void sync(FileChannel file) {}

    @Override
    void syncDirectory(Path directory) {}
  }
}
