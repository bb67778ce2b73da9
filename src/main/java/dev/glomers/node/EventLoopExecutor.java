package dev.glomers.node;

import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on the event loop, whichever thread submits them. A task of the event loop itself runs
 * at once. So does every task before an event loop has started, as in a {@code @QuarkusTest}.
 */
@Singleton
final class EventLoopExecutor {
  private record Loop(Thread thread, Inbox inbox) {}

  private volatile @Nullable Loop loop;

  /** Declares the calling thread to be the event loop, which takes its tasks from the inbox. */
  void attach(Inbox inbox) {
    loop = new Loop(Thread.currentThread(), inbox);
  }

  void execute(Runnable task) {
    Loop attached = loop;
    if (attached == null || attached.thread().equals(Thread.currentThread())) {
      task.run();
    } else {
      attached.inbox().post(task);
    }
  }
}
