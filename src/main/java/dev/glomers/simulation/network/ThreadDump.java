package dev.glomers.simulation.network;

import java.util.List;

/**
 * What the threads of a node's process were doing at the end of a failed run. Only a Go program can
 * be asked for this, so the threads are goroutines.
 *
 * @param identifiesHandlers whether the node uses Maelstrom's Go library. In any other program, no
 *     stack is marked as a handler's.
 * @param stacks one stack for each thread that was running the program's own code
 */
public record ThreadDump(boolean identifiesHandlers, List<Stack> stacks) {
  /** What a thread was doing. */
  public enum Activity {
    WAITS_FOR_LOCK,
    WAITS_FOR_REPLY,
    WAITS_TO_SEND,
    WAITS_TO_RECEIVE,
    WAITS_ON_NIL_CHANNEL,
    WAITS_FOR_THREADS,
    SLEEPS,
    RUNS
  }

  /**
   * The stack of one thread.
   *
   * @param id the thread's number. The main thread has 1, and later threads tend to have greater
   *     numbers.
   * @param parentId the number of the thread that started this one, or 0 if it is unknown
   * @param isHandler whether the thread was started to handle a request
   * @param frames the innermost frames in the program's own code, such as {@code add at main.go:45}
   */
  public record Stack(
      long id, long parentId, boolean isHandler, Activity activity, List<String> frames) {}
}
