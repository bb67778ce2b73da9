package dev.glomers.explanation;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;

/** One step of an explanation: a line in the terminal, or an arrow or a band in the diagram. */
public sealed interface Row {
  /** Returns the time in the run: when a message was sent or, if it was overtaken, answered. */
  long timeNanos();

  /** Describes the row without its time and its source lines. */
  String text();

  /** Returns the source lines that the row cites, innermost first. */
  default List<SourceLine> stack() {
    return List.of();
  }

  /**
   * A message.
   *
   * @param id the message's ID in the run's trace
   * @param label the type and the fields, shortened around the value that the anomaly is about
   * @param mishap what went wrong with the message, such as {@code DROPPED} or {@code NO REPLY};
   *     usually empty
   * @param hasArrived whether the receiver got the message
   * @param isCaused whether IDs, goroutines or stages tie this message between servers to a
   *     client's request among the rows
   * @param stack the lines that sent the message, innermost first; empty if they are unknown
   * @param factNumbers the numbers of the facts that are about this message
   * @param changedFields how the fields of the receiver's beans changed while it handled the
   *     message
   */
  record Message(
      long timeNanos,
      long id,
      String src,
      String dest,
      String label,
      String mishap,
      boolean hasArrived,
      boolean isCaused,
      List<SourceLine> stack,
      List<Integer> factNumbers,
      List<String> changedFields)
      implements Row {
    @Override
    public String text() {
      return src + " → " + dest + " " + label + marks(mishap, factNumbers);
    }

    /** Returns the mishap and the numbers of the facts, each after a space. */
    static String marks(String mishap, List<Integer> factNumbers) {
      StringBuilder marks = new StringBuilder(mishap.isEmpty() ? "" : " " + mishap);
      factNumbers.forEach(number -> marks.append(" (").append(number).append(')'));
      return marks.toString();
    }
  }

  /** A late delivery to a node or a client, or a preemption inside a node. */
  record Note(long timeNanos, String node, String text, List<SourceLine> stack) implements Row {}

  /** The start or the end of a fault other than a kill or a pause. */
  record FaultEdge(Transcript.FaultEvent event) implements Row {
    @Override
    public long timeNanos() {
      return event.timeNanos();
    }

    @Override
    public String text() {
      return event.text();
    }
  }

  /**
   * A kill, restart, pause or resumption of one or more nodes.
   *
   * @param transition {@code killed}, {@code started}, {@code paused} or {@code resumed}
   */
  record NodeEvent(long timeNanos, List<String> nodes, String transition) implements Row {
    /** Returns whether the nodes run after this event. */
    public boolean isRunning() {
      return transition.equals("started") || transition.equals("resumed");
    }

    @Override
    public String text() {
      boolean isOne = nodes.size() == 1;
      String verb =
          switch (transition) {
            case "started" -> isOne ? "restarts" : "restart";
            case "resumed" -> isOne ? "resumes" : "resume";
            default -> (isOne ? "is " : "are ") + transition;
          };
      return String.join(", ", nodes) + " " + verb;
    }
  }
}
