package dev.glomers.node;

import dev.glomers.runtime.Transport;
import dev.glomers.runtime.Watchdog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The {@link Transport} of a real node. The event loop collects outgoing lines into batches, and a
 * separate writer thread writes the batches to the output stream.
 */
final class LineWriter implements Transport {
  /** The size at which a batch is queued for writing without a call of {@link #flush}. */
  private static final int AUTO_FLUSH_BYTES = 64 * 1024;

  private static final int MAX_QUEUED_BATCHES = 16;

  /**
   * A batch is dropped if a stall of the process has delayed it by more than this time. The limit
   * is slightly below the five seconds after which Maelstrom's clients time out.
   */
  private static final long MAX_STALL_NANOS = 4_000_000_000L;

  /** The marker in the queue that makes the writer thread exit. */
  private static final Batch END_OF_OUTPUT = new Batch(new byte[0], 0);

  private final OutputStream out;
  private final LongSupplier nanoClock;
  private final BlockingQueue<Batch> queue = new ArrayBlockingQueue<>(MAX_QUEUED_BATCHES);

  /** The lines that were sent since the last flush. Only the event loop accesses this buffer. */
  private final ByteArrayOutputStream unflushed = new ByteArrayOutputStream();

  /** The time at which the oldest line in {@link #unflushed} was sent. */
  private long oldestUnflushedNanos;

  private volatile boolean outputClosed;

  /** Lines that are written together, with the time at which the first of them was sent. */
  private static final class Batch {
    final byte[] lines;
    final long sentNanos;

    Batch(byte[] lines, long sentNanos) {
      this.lines = lines;
      this.sentNanos = sentNanos;
    }
  }

  LineWriter(OutputStream out, LongSupplier nanoClock) {
    this.out = out;
    this.nanoClock = nanoClock;
  }

  @Override
  public void send(String dest, byte[] line, int length) {
    if (unflushed.size() == 0) {
      oldestUnflushedNanos = nanoClock.getAsLong();
    }
    unflushed.write(line, 0, length);
    if (unflushed.size() >= AUTO_FLUSH_BYTES) {
      flush();
    }
  }

  /** Queues the collected lines for the writer thread. Blocks while the queue is full. */
  void flush() {
    if (unflushed.size() > 0) {
      enqueue(new Batch(unflushed.toByteArray(), oldestUnflushedNanos));
      unflushed.reset();
    }
  }

  /** Flushes, and makes {@link #writeUntilEnd} return once it has written all queued lines. */
  void endOutput() {
    flush();
    enqueue(END_OF_OUTPUT);
  }

  /** Returns whether a write has failed, which usually means that the pipe's reader has gone. */
  boolean isOutputClosed() {
    return outputClosed;
  }

  private void enqueue(Batch batch) {
    try {
      queue.put(batch);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Writes the queued batches until {@link #endOutput} is called. The writer thread runs this.
   *
   * <p>If a long stall of the process has delayed a batch, the batch may contain replies to clients
   * that have timed out since. Such a batch is dropped, as a network might drop it. A batch that
   * was delayed by a slow reader of the output is still written.
   *
   * @param onOutputClosed is called when a write fails. All later batches are then discarded, so
   *     that the event loop never blocks on a full queue.
   * @param onIdle is called after each {@link Watchdog#SAMPLE_INTERVAL} without output. A blocked
   *     event loop produces no output, so the writer thread can watch it and saves another thread.
   */
  void writeUntilEnd(Consumer<IOException> onOutputClosed, Runnable onIdle) {
    try {
      long lastWriteEndNanos = nanoClock.getAsLong();
      for (Batch batch = nextBatch(onIdle); batch != END_OF_OUTPUT; batch = nextBatch(onIdle)) {
        boolean waitedForEarlierWrite = batch.sentNanos - lastWriteEndNanos < 0;
        boolean isOld = nanoClock.getAsLong() - batch.sentNanos > MAX_STALL_NANOS;
        boolean delayedByStall = isOld && !waitedForEarlierWrite;
        if (!outputClosed && !delayedByStall) {
          write(batch, onOutputClosed);
          lastWriteEndNanos = nanoClock.getAsLong();
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private Batch nextBatch(Runnable onIdle) throws InterruptedException {
    while (true) {
      Batch batch = queue.poll(Watchdog.SAMPLE_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
      if (batch != null) {
        return batch;
      }
      onIdle.run();
    }
  }

  private void write(Batch batch, Consumer<IOException> onOutputClosed) {
    try {
      out.write(batch.lines);
      out.flush();
    } catch (IOException e) {
      outputClosed = true;
      onOutputClosed.accept(e);
    }
  }
}
