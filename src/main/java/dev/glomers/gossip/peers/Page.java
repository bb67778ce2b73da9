package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Extent;
import java.util.List;

/**
 * One part of a backlog that is too large for a batch; see {@link PageTransfer}.
 *
 * @param end how many of the sender's arrivals this page and the earlier pages cover
 * @param total how many durable arrivals the sender held when it sent this page
 * @param log the encoded arrivals
 */
public record Page(int end, int total, List<Extent> log) {
  /** Says in a sync reply that the requester's missing arrivals follow in pages. */
  public static final Page ANNOUNCEMENT = new Page(0, 0, List.of());
}
