package dev.glomers.guest.go;

import static dev.glomers.guest.go.GoFrame.LIBRARY;

import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.stream.Stream;

/**
 * The stack of a goroutine, from a native process or from a simulated one.
 *
 * @param frames the calls, innermost first
 * @param goStatement the frames of the {@code go} statement that started the goroutine
 */
record GoStack(List<GoFrame> frames, List<GoFrame> goStatement) {
  /** A helper function would hide its caller if only one line were cited. */
  private static final int MAX_CITED_LINES = 2;

  /** Returns the innermost lines of the node's own code, or none if that code is not running. */
  List<SourceLine> ownLines() {
    return hasOwnCode() ? cite(0, MAX_CITED_LINES) : List.of();
  }

  /**
   * Returns the lines that best say why the goroutine sends a message. A node without Maelstrom's
   * library often writes all messages in one function of its own, whose callers say more than it
   * does. Any other line that writes may be in a handler or in a helper, so its callers follow it.
   *
   * @param isSharedWriter whether the innermost own line has also written the reply to init
   */
  List<SourceLine> sendingLines(boolean isSharedWriter) {
    boolean hasCallers = frames.stream().filter(GoFrame::isOwnCode).count() > MAX_CITED_LINES;
    return hasCallers && !isIn(LIBRARY)
        ? cite(isSharedWriter ? 1 : 0, MAX_CITED_LINES + 1)
        : ownLines();
  }

  /** Returns the distinct lines of a range of the own frames, counted from the innermost one. */
  private List<SourceLine> cite(int from, int to) {
    return Stream.concat(frames.stream(), goStatement.stream())
        .filter(GoFrame::isOwnCode)
        .skip(from)
        .map(GoFrame::line)
        .distinct()
        .limit(to - from)
        .toList();
  }

  boolean hasOwnCode() {
    return frames.stream().anyMatch(GoFrame::isOwnCode);
  }

  /** Returns whether Maelstrom's library has started the goroutine to handle a request. */
  boolean isHandlerOfLibrary() {
    return frames.stream()
        .anyMatch(frame -> frame.function().equals(LIBRARY + "(*Node).handleMessage"));
  }

  /** Returns whether the node's own code is inside a call of a function with this prefix. */
  boolean isIn(String prefix) {
    return calledFunctions().anyMatch(function -> function.startsWith(prefix));
  }

  /** Returns the functions that are above the innermost frame of the node's own code. */
  private Stream<String> calledFunctions() {
    return frames.stream().takeWhile(frame -> !frame.isOwnCode()).map(GoFrame::function);
  }

  /**
   * Returns what the goroutine is doing.
   *
   * @param state the goroutine's state in the words of a traceback, such as "chan send"
   */
  Activity activity(String state) {
    if (isIn(LIBRARY + "(*Node).SyncRPC")) {
      return Activity.WAITS_FOR_REPLY;
    } else if (isIn("sync.(*WaitGroup).Wait")) {
      return Activity.WAITS_FOR_THREADS;
    } else if (state.contains("(nil chan)")) {
      return Activity.WAITS_ON_NIL_CHANNEL;
    } else if (state.startsWith("chan send")) {
      return Activity.WAITS_TO_SEND;
    } else if (state.startsWith("chan receive") || state.startsWith("select")) {
      return Activity.WAITS_TO_RECEIVE;
    } else if (state.startsWith("sleep")) {
      return Activity.SLEEPS;
    } else if (state.startsWith("sync.Cond.Wait")) {
      return Activity.WAITS_FOR_THREADS;
    }
    // A lock inside a logger or inside the library is not the program's own.
    boolean waitsForOwnLock =
        state.matches("(sync\\.\\w*Mutex|semacquire).*")
            && calledFunctions()
                .allMatch(function -> function.matches("(runtime|sync|internal/sync)\\..*"));
    return waitsForOwnLock ? Activity.WAITS_FOR_LOCK : Activity.RUNS;
  }
}
