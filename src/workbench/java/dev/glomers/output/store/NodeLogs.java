package dev.glomers.output.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the stderr of each node to the file {@code <node>.log}, byte for byte, while the node
 * runs. All incarnations of a node share one file. This class is thread-safe, because each process
 * has its own thread that reads its stderr.
 */
public final class NodeLogs implements AutoCloseable {
  /** Most file systems allow 255 bytes in a name, which must also hold a number and ".log". */
  private static final int MAX_STEM_LENGTH = 200;

  /** A pipe can stay open for ever if a node has left a background process behind. */
  private static final Duration MAX_WAIT_FOR_PIPES = Duration.ofSeconds(1);

  private final Path directory;
  private final long maxBytesPerNode;
  private final BiConsumer<Path, IOException> onFailure;
  private final Map<String, LogFile> fileByNode = new HashMap<>();

  /** The names in use, in lower case, because the file system of a Mac ignores the case. */
  private final Set<String> usedStems = new HashSet<>();

  private final AtomicInteger pipeCount = new AtomicInteger();
  private final Semaphore closedPipes = new Semaphore(0);

  /**
   * Creates the logs of one run.
   *
   * @param directory an existing directory for the files
   * @param maxBytesPerNode the size at which a file ends with a note that the rest is omitted
   * @param onFailure receives each file that cannot be written; the node is not affected
   */
  public NodeLogs(Path directory, long maxBytesPerNode, BiConsumer<Path, IOException> onFailure) {
    this.directory = directory;
    this.maxBytesPerNode = maxBytesPerNode;
    this.onFailure = onFailure;
  }

  /** Returns a stream that reads a process's stderr, and copies all that it reads to the log. */
  public InputStream tee(String node, InputStream stderr) {
    LogFile file = fileOf(node);
    pipeCount.incrementAndGet();
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] oneByte = new byte[1];
        return read(oneByte, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(oneByte[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = stderr.read(bytes, offset, length);
        if (count > 0) {
          file.append(bytes, offset, count);
        }
        return count;
      }

      @Override
      public void close() throws IOException {
        closedPipes.release();
        stderr.close();
      }
    };
  }

  private synchronized LogFile fileOf(String node) {
    return fileByNode.computeIfAbsent(
        node, unused -> new LogFile(directory.resolve(reserveStem(node) + ".log")));
  }

  /** Turns a node's name, which may be any text, into a safe file name that no other node has. */
  private String reserveStem(String node) {
    String encoded = URLEncoder.encode(node, UTF_8).replace("*", "%2A");
    String shortened = encoded.substring(0, Math.min(encoded.length(), MAX_STEM_LENGTH));
    String stem = shortened;
    for (int number = 2; !usedStems.add(stem.toLowerCase(Locale.ROOT)); number++) {
      stem = shortened + "~" + number;
    }
    return stem;
  }

  /** Waits briefly for the last output of the processes, which have ended, and closes the files. */
  @Override
  public void close() {
    try {
      boolean unused =
          closedPipes.tryAcquire(
              pipeCount.get(), MAX_WAIT_FOR_PIPES.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      fileByNode.values().forEach(LogFile::close);
    }
  }

  /** The log of one node. It is not buffered, so that {@code tail -f} shows each line at once. */
  private final class LogFile {
    private final Path path;

    /** The open file, or null once the file is closed, is full, or has failed. */
    private @Nullable OutputStream out;

    private long size;

    LogFile(Path path) {
      this.path = path;
      try {
        out = Files.newOutputStream(path, CREATE, APPEND);
      } catch (IOException e) {
        onFailure.accept(path, e);
      }
    }

    synchronized void append(byte[] bytes, int offset, int length) {
      if (out == null) {
        return;
      }
      try {
        int fitting = (int) Math.min(length, maxBytesPerNode - size);
        out.write(bytes, offset, fitting);
        size += fitting;
        if (fitting < length) {
          String note = "\nglomers: the log is cut off here, after " + size + " bytes\n";
          out.write(note.getBytes(UTF_8));
          close();
        }
      } catch (IOException e) {
        onFailure.accept(path, e);
        close();
      }
    }

    synchronized void close() {
      try {
        if (out != null) {
          out.close();
        }
      } catch (IOException e) {
        onFailure.accept(path, e);
      } finally {
        out = null;
      }
    }
  }
}
