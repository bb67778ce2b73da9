package dev.glomers.node;

import dev.glomers.node.LineReader.MessageBatch;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread-safe queues through which the event loop receives its work: batches of messages from
 * the reader thread, and tasks from any thread.
 */
final class Inbox {
  /**
   * The capacity of the message queue, in batches. A few batches let the reader thread and the
   * event loop work in parallel. More would only give the garbage collector more to copy.
   */
  static final int MAX_BATCHES = 8;

  private final LineReader reader;
  private final Consumer<String> log;
  private final LongSupplier processStartNanos;
  private final BlockingQueue<MessageBatch> batches = new ArrayBlockingQueue<>(MAX_BATCHES);
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private volatile boolean inputEnded;

  /**
   * Creates an empty inbox. Some thread must call {@link #readUntilEnd} to fill it.
   *
   * @param processStartNanos returns when this process was created, on the {@link System#nanoTime}
   *     scale
   */
  Inbox(LineReader reader, Consumer<String> log, LongSupplier processStartNanos) {
    this.reader = reader;
    this.log = log;
    this.processStartNanos = processStartNanos;
  }

  /** Reads messages into the queue until the input ends or fails. The reader thread runs this. */
  void readUntilEnd() {
    try {
      MessageBatch batch = reader.readBatch();
      // The first batch may have been waiting in the pipe since the process was created. Usually it
      // holds only init, whose age does not matter, so the slow query for that time is skipped.
      if (batch != null && batch.messages().size() > 1) {
        batch = new MessageBatch(batch.messages(), processStartNanos.getAsLong());
      }
      while (batch != null) {
        batches.put(batch);
        batch = reader.readBatch();
      }
    } catch (IOException e) {
      log.accept("cannot read: " + e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    inputEnded = true;
    wakeEventLoop();
  }

  /** Returns whether the input has ended and the event loop has taken every batch. */
  boolean isInputExhausted() {
    return inputEnded && batches.isEmpty();
  }

  /** Queues a task for the event loop to run. */
  void post(Runnable task) {
    tasks.add(task);
    wakeEventLoop();
  }

  /**
   * Makes a blocked {@link #pollBatch} return, by queuing an empty batch. If the queue is full, the
   * event loop is not blocked and needs no empty batch.
   */
  void wakeEventLoop() {
    batches.offer(new MessageBatch(List.of(), System.nanoTime()));
  }

  /** Removes and returns the oldest posted task, or returns null if there is none. */
  @Nullable Runnable pollTask() {
    return tasks.poll();
  }

  /** Removes and returns the oldest batch, or returns null if none arrives within the timeout. */
  @Nullable MessageBatch pollBatch(long timeoutNanos) throws InterruptedException {
    return batches.poll(timeoutNanos, TimeUnit.NANOSECONDS);
  }
}
