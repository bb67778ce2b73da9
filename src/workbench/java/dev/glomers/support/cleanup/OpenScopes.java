package dev.glomers.support.cleanup;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Holds the cleanup of each open scope, and runs the remaining ones in a shutdown hook. */
final class OpenScopes {
  /** The newest comes first, because its processes may use a directory of an older scope. */
  private final Deque<Runnable> cleanups = new ArrayDeque<>();

  private boolean hasHook;
  private boolean isExiting;

  synchronized void add(Runnable cleanup) {
    if (!hasHook) {
      hasHook = true;
      try {
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUpForExit, "cleanup"));
      } catch (IllegalStateException exitHasBegun) {
        isExiting = true;
      }
    }
    blockIfExiting();
    cleanups.addFirst(cleanup);
  }

  synchronized void remove(Runnable cleanup) {
    blockIfExiting();
    cleanups.remove(cleanup);
  }

  void cleanUpForExit() {
    List<Runnable> remaining;
    synchronized (this) {
      isExiting = true;
      remaining = List.copyOf(cleanups);
    }
    remaining.forEach(Runnable::run);
  }

  /** Blocks until the JVM halts, as a call of {@code System.exit} does during an exit. */
  private synchronized void blockIfExiting() {
    while (isExiting) {
      try {
        wait();
      } catch (InterruptedException e) {
        // The thread has nothing left to cancel.
      }
    }
  }
}
