package dev.glomers.guest.rust;

import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stack of a thread in a Rust module.
 *
 * @param frames the calls, innermost first
 */
record RustStack(List<Frame> frames) {
  /** A helper function would hide its caller if only one line were cited. */
  private static final int MAX_CITED_LINES = 2;

  /** The functions that run a task of tokio, or that catch a panic in another way. */
  private static final Pattern CATCHES_PANIC = Pattern.compile("tokio.*task.*poll|catch_unwind");

  /** Matches {@code main} itself, but none of its closures, in both schemes for mangling names. */
  private static final Pattern MAIN_FUNCTION =
      Pattern.compile("_ZN\\w+4main17h\\p{XDigit}{16}E|_RNvCs\\w+4main");

  private static final String FILE_OF_CATCH_UNWIND = "std/src/panic.rs";

  /**
   * A call of a function, into which the compiler may have inlined other calls.
   *
   * @param function the mangled name, in which each identifier of the function's path appears
   * @param lines the line of each of those calls, innermost first
   * @param ownLines those lines that belong to the node, and not to Rust or to a dependency
   */
  record Frame(String function, List<SourceLine> lines, List<SourceLine> ownLines) {}

  /** Returns the innermost lines of the node's own code. */
  List<SourceLine> ownLines() {
    return allOwnLines().limit(MAX_CITED_LINES).toList();
  }

  /**
   * Returns the lines that best say why the thread sends a message. A node usually writes all
   * messages in one function, whose callers say more than it does.
   */
  List<SourceLine> sendingLines() {
    if (!callersInOtherFiles().isEmpty()) {
      return callersInOtherFiles();
    }
    boolean hasCallers = allOwnLines().count() > MAX_CITED_LINES;
    return allOwnLines().skip(hasCallers ? 1 : 0).limit(MAX_CITED_LINES).toList();
  }

  /**
   * Returns the lines that best say why the thread is blocked: the innermost line, and its nearest
   * callers in other files. Any of them may be the handler's, because a handler both calls the
   * protocol's plumbing, perhaps through a helper function, and is called by that plumbing. A
   * handler's line can still be missing, for example behind two nested helper functions.
   */
  List<SourceLine> waitingLines() {
    List<SourceLine> callers = callersInOtherFiles();
    return callers.isEmpty()
        ? ownLines()
        : Stream.concat(allOwnLines().limit(1), callers.stream()).toList();
  }

  /**
   * Returns the lines outside the file of the innermost line. A {@code main} function that only
   * starts that file does not count.
   */
  private List<SourceLine> callersInOtherFiles() {
    String innermostFile = allOwnLines().findFirst().map(SourceLine::path).orElse("");
    return ownFrames()
        .filter(frame -> !MAIN_FUNCTION.matcher(frame.function()).matches())
        .flatMap(frame -> frame.ownLines().stream())
        .filter(line -> !line.path().equals(innermostFile))
        .distinct()
        .limit(MAX_CITED_LINES)
        .toList();
  }

  private Stream<SourceLine> allOwnLines() {
    return ownFrames().flatMap(frame -> frame.ownLines().stream()).distinct();
  }

  /** The code that has started tokio's runtime did not call the tasks that run on its stack. */
  private Stream<Frame> ownFrames() {
    return frames.stream()
        .takeWhile(frame -> !frame.ownLines().isEmpty() || !isSchedulerOfTokio(frame));
  }

  private static boolean isSchedulerOfTokio(Frame frame) {
    return frame.function().matches(".*5tokio7runtime(9scheduler|4park|4task3raw).*");
  }

  /** Returns whether a native program would catch a panic on this stack before main has ended. */
  boolean catchesPanic() {
    List<Frame> belowMain =
        frames.stream().takeWhile(frame -> !frame.function().contains("lang_start")).toList();
    return belowMain.stream()
        .anyMatch(
            frame ->
                CATCHES_PANIC.matcher(frame.function()).find()
                    // The innermost line of panic_any is in that file too, but it is not inlined.
                    || frame.lines().stream()
                        .skip(1)
                        .anyMatch(line -> line.path().endsWith(FILE_OF_CATCH_UNWIND)));
  }

  /** Returns what a blocked thread waits for. A thread that reads stdin counts as running. */
  Activity activity() {
    boolean waitsForLock = isIn("(lock|read|write)_contended|lock_(shared_|exclusive_)?slow");
    if (!waitsForLock && isIn("[Ss]td(in|out|err)|3std2io5stdio")) {
      return Activity.RUNS;
    } else if (isIn("(mpmc|crossbeam_channel).*(4send|Sender)")) {
      return Activity.WAITS_TO_SEND;
    } else if (isIn("mpmc|crossbeam_channel")) {
      return Activity.WAITS_TO_RECEIVE;
    } else if (waitsForLock) {
      return Activity.WAITS_FOR_LOCK;
    }
    return isIn("sleep") ? Activity.SLEEPS : Activity.WAITS_FOR_THREADS;
  }

  /** Returns whether the node's own code is inside a call of a function with a matching name. */
  private boolean isIn(String regex) {
    Pattern name = Pattern.compile(regex);
    return frames.stream()
        .takeWhile(frame -> frame.ownLines().isEmpty())
        .anyMatch(frame -> name.matcher(frame.function()).find());
  }
}
