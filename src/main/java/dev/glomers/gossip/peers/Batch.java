package dev.glomers.gossip.peers;

import dev.glomers.gossip.logs.Extent;
import java.util.List;
import java.util.Optional;

/**
 * The main gossip message. A batch carries every arrival (item or stability notice) that the
 * receiver is not known to hold, and acknowledges the batches that came the other way.
 *
 * <p>The component names are the JSON field names. {@code end} and {@code ack} work like TCP's
 * sequence and acknowledgement numbers, and {@code at} and {@code echo} like TCP's timestamp
 * option. All times are in milliseconds, and each node's clock counts from its own start.
 *
 * @param origin the sender's incarnation
 * @param hub the ID of the node that the sender has chosen as its hub; the sender's own ID if the
 *     sender is a hub or a mesh node
 * @param to the receiver's latest incarnation as far as the sender knows, for which the sender
 *     computed {@code ack} and {@code log}; empty if the sender knows of none
 * @param ack the acknowledgement number: the highest {@code end} among the receiver's batches that
 *     the sender has applied and persisted
 * @param end the sequence number: how many durable arrivals the sender holds. After applying this
 *     batch, the receiver holds all of them.
 * @param at the timestamp: the sender's clock when it sent this batch
 * @param echo the timestamp echo: the {@code at} of the last message that the sender got from the
 *     receiver, or 0 if there was none
 * @param waited the time between the arrival of the echoed message and the sending of this batch,
 *     which the receiver subtracts to get the round-trip time
 * @param within how long the receiver may hold the new arrivals before forwarding them
 * @param next the time until the sender's next round of batches if the sender is the hub of a star,
 *     otherwise 0
 * @param log the payload: the encoded arrivals, in the order in which they reached the sender
 * @param relaying true if the sender, as the receiver's hub, does not know yet that all other nodes
 *     hold its arrivals; otherwise absent
 * @param stalled true if the sender's disk or store accepts nothing at present, so that the sender
 *     can neither forward nor acknowledge new arrivals; otherwise absent
 */
public record Batch(
    String origin,
    String hub,
    String to,
    int ack,
    int end,
    long at,
    long echo,
    long waited,
    long within,
    long next,
    List<Extent> log,
    Optional<Boolean> relaying,
    Optional<Boolean> stalled) {
  public boolean isFromStalledNode() {
    return stalled.orElse(false);
  }
}
