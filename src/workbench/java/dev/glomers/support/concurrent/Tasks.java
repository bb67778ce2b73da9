package dev.glomers.support.concurrent;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes a task on another thread behave like a method call.
 *
 * <p>A task is canceled by an interrupt of its thread. The task then throws a {@link
 * CancellationException}, and its thread stays interrupted.
 */
public final class Tasks {
  private Tasks() {}

  /** Returns a thread that has not been started, and that cannot keep the process alive. */
  public static Thread newDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Throws a {@link CancellationException} if the calling thread has been interrupted. */
  public static void throwIfCanceled() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
  }

  /** Returns the exception that ends a task whose wait has been interrupted. */
  public static CancellationException canceledBy(InterruptedException interrupt) {
    Thread.currentThread().interrupt();
    CancellationException canceled = new CancellationException();
    canceled.initCause(interrupt);
    return canceled;
  }

  /** Waits for a task. Returns its result, or throws the exception that the task has thrown. */
  public static <T> T await(Future<T> task) throws IOException {
    try {
      return task.get();
    } catch (InterruptedException e) {
      throw canceledBy(e);
    } catch (ExecutionException e) {
      Throwable failure = e.getCause();
      if (failure instanceof IOException io) {
        throw io;
      } else if (failure instanceof RuntimeException unchecked) {
        throw unchecked;
      } else if (failure instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(failure);
    }
  }

  /** Interrupts an executor's tasks, and waits for their end even if the caller is interrupted. */
  public static void stopAndAwait(ExecutorService executor) {
    executor.shutdownNow();
    boolean wasInterrupted = false;
    while (!executor.isTerminated()) {
      try {
        executor.awaitTermination(1, TimeUnit.DAYS);
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until a task has ended in any way, and returns false if the time runs out first. */
  public static boolean awaitEnd(Future<?> task, Duration timeout) {
    try {
      task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw canceledBy(e);
    } catch (ExecutionException | TimeoutException e) {
      // The caller gets the task's own exception from await.
    }
    return task.isDone();
  }
}
