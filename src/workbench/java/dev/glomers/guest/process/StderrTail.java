package dev.glomers.guest.process;

import dev.glomers.guest.Quotes;
import dev.glomers.simulation.network.LibraryLog;
import dev.glomers.simulation.world.World;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The latest lines that all incarnations of a node have written to stderr, with their times.
 *
 * <p>The threads that read stderr add the lines, and the trace receives them only after the run. A
 * node that logs heavily therefore takes no time from the simulation's thread.
 */
final class StderrTail {
  /** The number of lines that all nodes of a run keep together. */
  private static final int MAX_LINES_OF_RUN = 20_000;

  private record Line(long timeNanos, String text) {}

  private final String nodeId;
  private final World world;
  private final int maxLines;
  private final Queue<Line> lines = new ArrayDeque<>();

  /** Creates the tail of a node in a world whose clock is real, and may be read by any thread. */
  StderrTail(String nodeId, World world) {
    this.nodeId = nodeId;
    this.world = world;
    maxLines = MAX_LINES_OF_RUN / world.nodeIds().size();
  }

  synchronized void add(String line) {
    String text = World.labelLine(nodeId, Quotes.abbreviate(line));
    if (line.isBlank() || LibraryLog.repeatsMessage(text)) {
      return;
    }
    lines.add(new Line(world.nowNanos(), text));
    if (lines.size() > maxLines) {
      lines.remove();
    }
  }

  /** Passes the lines to the trace, oldest first. */
  synchronized void report() {
    lines.forEach(line -> world.trace().keptStderr(line.timeNanos(), nodeId, line.text()));
  }
}
