package dev.glomers.node;

import dev.glomers.runtime.host.ReplyDeadline;
import dev.glomers.runtime.host.Transport;
import dev.glomers.support.error.BrokenPipe;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Transport} of a real node. Any thread may queue lines, and the writer thread writes
 * them in that order, in batches. A slow reader delays a sender only once the queue is full.
 */
final class LineWriter implements Transport {
  private static final int FULL_BATCH_BYTES = 64 * 1024;
  private static final int MAX_FULL_BATCHES = 16;

  @SuppressWarnings("ArrayRecordComponent") // The array is a private copy, and is never compared.
  private record Line(byte[] bytes, @Nullable ReplyDeadline deadline) {}

  private static final class Batch {
    final List<Line> lines = new ArrayList<>();
    int byteCount;
    boolean flushed;
  }

  private final OutputStream out;
  private final Supplier<Duration> clock;
  private final Consumer<String> log;

  /** All batches but the last are full and flushed. */
  private final Deque<Batch> queue = new ArrayDeque<>();

  private boolean buffering;
  private volatile boolean closed;

  LineWriter(OutputStream out, Supplier<Duration> clock, Consumer<String> log) {
    this.out = out;
    this.clock = clock;
    this.log = log;
  }

  @Override
  public void send(String dest, byte[] line, int length) {
    send(dest, line, length, null);
  }

  @Override
  public synchronized void send(
      String dest, byte[] line, int length, @Nullable ReplyDeadline deadline) {
    // An interrupted sender exceeds the limit, so that its message is not lost.
    while (!closed && isFull() && !Thread.currentThread().isInterrupted()) {
      awaitChange();
    }
    if (closed) {
      return;
    }
    if (queue.isEmpty() || queue.getLast().byteCount >= FULL_BATCH_BYTES) {
      queue.add(new Batch());
    }
    Batch batch = queue.getLast();
    batch.lines.add(new Line(Arrays.copyOf(line, length), deadline));
    batch.byteCount += length;
    if (!buffering || batch.byteCount >= FULL_BATCH_BYTES) {
      flush();
    }
  }

  /** Flushes, and sets whether later lines wait for a flush, which saves system calls. */
  synchronized void setBuffering(boolean buffering) {
    this.buffering = buffering;
    flush();
  }

  /** Releases all queued lines to the writer thread, without waiting for it. */
  synchronized void flush() {
    if (!queue.isEmpty()) {
      queue.getLast().flushed = true;
      notifyAll();
    }
  }

  /** Discards all later lines. {@link #writeUntilClosed} still writes the queued ones. */
  synchronized void close() {
    closed = true;
    flush();
    notifyAll();
  }

  /** Returns whether the writer has been closed, which a failed write does too. */
  boolean isClosed() {
    return closed;
  }

  synchronized boolean isFull() {
    return queue.size() > MAX_FULL_BATCHES;
  }

  synchronized boolean hasFlushedBatch() {
    return !queue.isEmpty() && queue.getFirst().flushed;
  }

  /** Writes batches until the writer is closed or a write fails. The writer thread runs this. */
  void writeUntilClosed() {
    try {
      while (awaitFlushedBatch()) {
        writeBatch();
      }
    } catch (IOException e) {
      // A broken pipe is not worth logging: Maelstrom simply closes the pipe when a test ends.
      if (!BrokenPipe.hasCaused(e)) {
        log.accept("cannot write: " + e.getMessage());
      }
    } finally {
      close();
    }
  }

  /** Writes the oldest batch, without the replies that have become late in the queue. */
  void writeBatch() throws IOException {
    Batch batch = removeBatch();
    ByteBuffer bytes = ByteBuffer.allocate(batch.byteCount);
    Duration now = clock.get();
    for (Line line : batch.lines) {
      if (line.deadline() == null || !line.deadline().withholdIfLate(now)) {
        bytes.put(line.bytes());
      }
    }
    out.write(bytes.array(), 0, bytes.position());
    out.flush();
  }

  private synchronized Batch removeBatch() {
    notifyAll();
    return queue.remove();
  }

  private synchronized boolean awaitFlushedBatch() {
    while (!closed && !hasFlushedBatch() && !Thread.currentThread().isInterrupted()) {
      awaitChange();
    }
    return hasFlushedBatch();
  }

  @SuppressWarnings("WaitNotInLoop") // Each caller has the loop.
  private synchronized void awaitChange() {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
