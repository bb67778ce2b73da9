package dev.glomers.node;

import dev.glomers.protocol.Message;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The bounded queue in which the reader thread passes messages to the event loop. */
final class Inbox {
  /**
   * The capacity lets the reader thread and the event loop work in parallel. A larger queue would
   * only give the garbage collector more to copy.
   */
  private static final int CAPACITY_BYTES = 512 * 1024;

  /**
   * Messages that were read together.
   *
   * @param arrivalNanos the earliest time at which the messages may have reached this process
   */
  record Batch(List<Message> messages, long arrivalNanos, int reservedBytes) {}

  private final LineReader reader;
  private final Consumer<String> log;
  private final LongSupplier processStartNanos;
  private final StallDetector stallDetector;
  private final Queue<Batch> batches = new ConcurrentLinkedQueue<>();
  private final Semaphore freeBytes = new Semaphore(CAPACITY_BYTES);
  private boolean isFirstBatch = true;
  private volatile boolean inputEnded;
  private volatile Runnable wakeEventLoop = () -> {};

  /**
   * Creates an empty inbox. Some thread must call {@link #readUntilEnd} to fill it.
   *
   * @param processStartNanos returns the reading of the clock at which this process was created
   */
  Inbox(
      LineReader reader,
      Consumer<String> log,
      LongSupplier nanoClock,
      LongSupplier processStartNanos) {
    this.reader = reader;
    this.log = log;
    this.processStartNanos = processStartNanos;
    stallDetector = new StallDetector(nanoClock);
  }

  /** Sets the callback that announces a new batch or the end of the input. */
  void onInput(Runnable wakeEventLoop) {
    this.wakeEventLoop = wakeEventLoop;
  }

  /** Reads messages into the queue until the input ends or fails. The reader thread runs this. */
  void readUntilEnd() {
    while (!inputEnded) {
      readBatch();
    }
  }

  /** Waits for input and for room in the queue, and then queues one batch or ends the input. */
  void readBatch() {
    try {
      LineReader.Lines lines = reader.readLines();
      if (lines == null) {
        inputEnded = true;
      } else {
        enqueue(lines);
      }
    } catch (IOException e) {
      log.accept("cannot read: " + e);
      inputEnded = true;
    }
    wakeEventLoop.run();
  }

  private void enqueue(LineReader.Lines lines) {
    // Lines may have piled up since the process was created. Usually the first batch holds only
    // init, so none have, and the slow query for that time is skipped.
    if (isFirstBatch && lines.messages().size() > 1) {
      stallDetector.assumeStallSince(processStartNanos());
    }
    long arrivalNanos = stallDetector.recordHeartbeat();
    isFirstBatch = false;
    int reservedBytes = Math.min(lines.byteCount(), CAPACITY_BYTES);
    freeBytes.acquireUninterruptibly(reservedBytes);
    batches.add(new Batch(lines.messages(), arrivalNanos, reservedBytes));
  }

  /** Returns the reading of the clock at which this process was created. The query is slow. */
  long processStartNanos() {
    return processStartNanos.getAsLong();
  }

  /** Records that the process is running, and returns whether it is catching up after a stall. */
  boolean recordHeartbeat() {
    // While the reader thread waits for room, lines pile up as they do in any other stall.
    if (!freeBytes.hasQueuedThreads()) {
      stallDetector.recordHeartbeat();
    }
    return stallDetector.isCatchingUp();
  }

  /** Returns whether the input has ended and the event loop has taken every batch. */
  boolean isExhausted() {
    return inputEnded && batches.isEmpty();
  }

  /** Removes and returns the oldest batch, or returns null if there is none. */
  @Nullable Batch poll() {
    Batch batch = batches.poll();
    if (batch != null) {
      freeBytes.release(batch.reservedBytes());
    }
    return batch;
  }
}
