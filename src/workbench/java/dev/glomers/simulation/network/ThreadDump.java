package dev.glomers.simulation.network;

import java.util.List;

/**
 * What the threads of a node were doing at the end of a failed run. The threads of a Go program are
 * its goroutines. A simulated Java node reports each handler whose stage has not completed.
 *
 * @param stacks one stack for each thread that was running the program's own code
 */
public record ThreadDump(List<Stack> stacks) {

  /** What a thread was doing. */
  public enum Activity {
    WAITS_FOR_LOCK,
    WAITS_FOR_REPLY,
    WAITS_TO_SEND,
    WAITS_TO_RECEIVE,
    WAITS_ON_NIL_CHANNEL,
    WAITS_FOR_THREADS,
    WAITS_FOR_STAGE,
    SLEEPS,
    RUNS,

    /** The thread was a handler, and has returned without sending any message. */
    HAS_RETURNED
  }

  /**
   * The stack of one thread.
   *
   * @param isHandler whether the thread was started to handle a message
   * @param origin the thread's innermost lines in the program's own code, and the message that
   *     started the thread if that is known
   */
  public record Stack(boolean isHandler, Activity activity, Origin origin) {}
}
