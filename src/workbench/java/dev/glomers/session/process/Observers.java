package dev.glomers.session.process;

import dev.glomers.output.page.LiveRun;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which the user follows a run of real processes while it lasts.
 *
 * @param logStderr whether to copy the nodes' stderr to our own stderr
 * @param logSent whether to print each message on stderr when it is sent
 * @param logDelivered whether to print the id of each message on stderr when it is delivered
 * @param liveRun the connection to the visualizer, which shows each run and can inject faults, or
 *     null if nobody is watching
 */
public record Observers(
    boolean logStderr, boolean logSent, boolean logDelivered, @Nullable LiveRun liveRun) {
  /** Returns the trace that prints the messages that the user has asked for. */
  Trace messageLog() {
    Trace log = new JsonLinesTrace(System.err::println);
    return new Trace() {
      @Override
      public void sent(long timeNanos, Packet packet) {
        if (logSent) {
          log.sent(timeNanos, packet);
        }
      }

      @Override
      public void delivered(long timeNanos, Packet packet) {
        if (logDelivered) {
          log.delivered(timeNanos, packet);
        }
      }
    };
  }
}
