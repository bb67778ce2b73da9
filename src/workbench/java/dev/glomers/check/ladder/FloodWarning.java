package dev.glomers.check.ladder;

import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.text.Notice;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Warns, once for a part, of real processes that still flood each other long after the faults have
 * healed. Such a run can take minutes, and may be canceled, so the warning does not wait for its
 * end. The warning decides nothing.
 */
final class FloodWarning {
  /** Until this second of the recovery, nodes may be busy with the backlog of a partition. */
  private static final int FIRST_COUNTED_SECOND = 5;

  /** Replies do not count, or nodes that back off would exceed this while they catch up. */
  private static final int MAX_MESSAGES_PER_NODE_AND_SECOND = 1000;

  /** The count cannot tell retries from endless forwarding or polling, so the advice fits each. */
  private static final String WARNING =
      "%s: %d s after the last request and fault, the nodes still sent over %,d messages in a"
          + " second, so the tests may take minutes. Look for a message that is forwarded or"
          + " repeated without end. If the nodes retry, let the retries wait longer each time, until"
          + " they wait about 5 s, or let them share a message.";

  private final String part;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  FloodWarning(String part) {
    this.part = part;
  }

  /** Returns a trace that watches one run. Several runs may be watched at the same time. */
  Trace watchRun(int nodeCount) {
    int limit = MAX_MESSAGES_PER_NODE_AND_SECOND * nodeCount;
    return new Trace() {
      private boolean isRecovering;
      private long phaseStartNanos;
      private long countedSecond;
      private int messagesInSecond;

      @Override
      public void phase(long timeNanos, String name) {
        isRecovering = name.equals(RECOVERY_PHASE);
        phaseStartNanos = timeNanos;
      }

      @Override
      public void sent(long timeNanos, Packet packet) {
        long second = TimeUnit.NANOSECONDS.toSeconds(timeNanos - phaseStartNanos);
        if (!isRecovering || second < FIRST_COUNTED_SECOND || isReply(packet)) {
          return;
        }
        if (second != countedSecond) {
          countedSecond = second;
          messagesInSecond = 0;
        }
        if (++messagesInSecond > limit && !hasWarned.getAndSet(true)) {
          Notice.print(WARNING.formatted(part, second, limit));
        }
      }
    };
  }

  private static boolean isReply(Packet packet) {
    return packet.message().inReplyTo() != null;
  }
}
