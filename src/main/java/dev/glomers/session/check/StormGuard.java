package dev.glomers.session.check;

import dev.glomers.guest.Quotes;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.concurrent.TimeUnit;

/**
 * Ends a small simulated test without a verdict if its nodes flood each other. Simulating such a
 * storm takes minutes, whereas real processes take only the test's own time.
 */
final class StormGuard implements Trace {
  /** Flooding 25 nodes in part 3d needs a third of this. */
  private static final int MAX_MESSAGES_PER_SECOND = 15_000;

  private long second;
  private int messagesInSecond;

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (TimeUnit.NANOSECONDS.toSeconds(timeNanos) != second) {
      second = TimeUnit.NANOSECONDS.toSeconds(timeNanos);
      messagesInSecond = 0;
    }
    boolean isBetweenNodes = Packet.isNode(packet.src()) && Packet.isNode(packet.dest());
    if (isBetweenNodes && ++messagesInSecond > MAX_MESSAGES_PER_SECOND) {
      throw new CannotSimulateException(
          ("the nodes sent each other more than %,d messages in one second of a small test, such"
                  + " as %s. Look for a message that is forwarded or retried without end.")
              .formatted(MAX_MESSAGES_PER_SECOND, Quotes.abbreviate(packet.body())));
    }
  }
}
