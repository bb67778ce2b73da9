package dev.glomers.simulation.network;

import dev.glomers.workload.evidence.SourceLine;
import java.util.List;

/**
 * Says which code of a node sent a message, and which incoming message that code was handling.
 *
 * @param causeId the {@linkplain Packet#id ID} of the message whose arrival started the sending
 *     code, or {@link #NO_CAUSE}. It follows from goroutines or stages, and never from times.
 * @param stack the innermost frames in the node's own code, innermost first; may be empty
 */
public record Origin(long causeId, List<SourceLine> stack) {
  /** The cause of code that no known message has started, such as a loop in the background. */
  public static final long NO_CAUSE = -1;

  /** The origin of a message from a client, a service or a real process. */
  public static final Origin UNKNOWN = new Origin(NO_CAUSE, List.of());
}
