package dev.glomers.runtime.watchdog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The part of a stack trace that belongs to the event which a node is handling. It omits the frames
 * of the event loop and its callers, which differ between a real node, a command and a unit test.
 *
 * @param frames the frames, with the innermost call first
 */
public record NodeStack(List<StackTraceElement> frames) {
  /** The classes that call a challenge. The relevant part of a stack trace ends above them. */
  private static final List<String> DISPATCHERS =
      List.of(
          "dev.glomers.runtime.host.Node",
          "dev.glomers.consensus.Execution",
          "dev.glomers.node.EventLoop",
          "dev.glomers.injection.resolution.Call",
          "dev.glomers.simulation.world.EventRunner");

  private static final int MAX_CALLERS = 7;

  private static final List<String> JDK_PACKAGES =
      List.of("java.", "javax.", "jdk.", "sun.", "com.sun.", "com.oracle.svm.");

  /** The packages outside the JDK that contain no code of a solution. */
  private static final List<String> LIBRARY_PACKAGES =
      List.of(
          "com.fasterxml.",
          "io.quarkus.",
          "io.smallrye.",
          "org.jboss.",
          "org.slf4j.",
          "dev.glomers.Main",
          "dev.glomers.check.",
          "dev.glomers.cli.",
          "dev.glomers.consensus.Draft",
          "dev.glomers.consensus.Machine",
          "dev.glomers.consensus.StateMachine$",
          "dev.glomers.node.",
          "dev.glomers.output.",
          "dev.glomers.protocol.",
          "dev.glomers.runtime.",
          "dev.glomers.session.",
          "dev.glomers.simulation.logging.",
          "dev.glomers.simulation.network.",
          "dev.glomers.simulation.world.",
          "dev.glomers.startup.",
          "dev.glomers.support.");

  /** A thread that waits inside these classes is writing output or a trace, which may be slow. */
  private static final List<String> OUTPUT_CLASSES =
      List.of("java.io.", "dev.glomers.simulation.network.", "dev.glomers.simulation.world.World");

  /** Returns the node's part of an exception's stack trace. */
  public static NodeStack of(Throwable failure) {
    return of(failure.getStackTrace());
  }

  /** Returns the node's part of a thread's stack trace. */
  static NodeStack of(StackTraceElement[] stackTrace) {
    List<StackTraceElement> frames = new ArrayList<>();
    for (StackTraceElement frame : stackTrace) {
      if (DISPATCHERS.contains(frame.getClassName())) {
        break;
      }
      frames.add(frame);
    }
    return new NodeStack(frames);
  }

  /**
   * Returns " at " and the innermost line of the solution's own code. Without such a line, names
   * the innermost line outside the JDK, or else returns the empty string.
   */
  public String atUserLine() {
    return innermost(NodeStack::isUserCode)
        .or(() -> innermost(frame -> !isIn(JDK_PACKAGES, frame)))
        .map(frame -> " at " + format(frame))
        .orElse("");
  }

  /** Continues {@link #atUserLine} with the innermost callers in the solution's own code. */
  public String atUserLines() {
    return userFrames().stream()
        .skip(1)
        .limit(MAX_CALLERS)
        .map(frame -> ", called from " + format(frame))
        .reduce(atUserLine(), String::concat);
  }

  /** Returns the frames of the solution's own code that have a file and a line, innermost first. */
  public List<StackTraceElement> userFrames() {
    return frames.stream()
        .filter(frame -> frame.getLineNumber() > 0 && frame.getFileName() != null)
        .filter(NodeStack::isUserCode)
        .toList();
  }

  /** Returns the frames down to the outermost frame of the solution's own code, as text. */
  public List<String> linesThroughUserCode() {
    int end = frames.size();
    while (end > 0 && !isUserCode(frames.get(end - 1))) {
      end--;
    }
    return frames.subList(0, end).stream().map(NodeStack::format).toList();
  }

  /** Returns whether the solution's own code called the JDK method at the top of this stack. */
  boolean isDirectCallOfUserCode() {
    return innermost(frame -> !isIn(JDK_PACKAGES, frame)).filter(NodeStack::isUserCode).isPresent()
        && frames.stream().noneMatch(frame -> isIn(OUTPUT_CLASSES, frame));
  }

  /** Finds the innermost matching frame. Generated classes, which have no lines, never match. */
  private Optional<StackTraceElement> innermost(Predicate<StackTraceElement> condition) {
    return frames.stream().filter(frame -> frame.getLineNumber() > 0).filter(condition).findFirst();
  }

  private static boolean isUserCode(StackTraceElement frame) {
    return !isIn(JDK_PACKAGES, frame) && !isIn(LIBRARY_PACKAGES, frame);
  }

  private static boolean isIn(List<String> prefixes, StackTraceElement frame) {
    for (String prefix : prefixes) {
      if (frame.getClassName().startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  /** Formats a frame without its class loader and module, which depend on how the JVM started. */
  public static String format(StackTraceElement frame) {
    String source =
        frame.getLineNumber() > 0
            ? frame.getFileName() + ":" + frame.getLineNumber()
            : "Unknown Source";
    return frame.getClassName() + "." + frame.getMethodName() + "(" + source + ")";
  }
}
