package dev.glomers.gossip.peers;

import java.util.Map;
import java.util.Optional;

/**
 * The anti-entropy message, with which two nodes exchange version vectors to find out which items
 * each node lacks. The component names are the JSON field names.
 *
 * @param asks true in a request, to which the receiver replies at once; false in the reply
 * @param have the sender's version vector, as {@link dev.glomers.gossip.logs.Encoding} encodes it
 * @param batch in a reply, the arrivals that the requester lacks; in a request, a batch without
 *     arrivals that only supplies the header fields
 * @param page a part of a large backlog. If it is present, the batch of a reply is only a header
 *     too.
 * @param staged the {@link Page#end} of the last page that the sender has received, if any
 */
public record Sync(
    boolean asks,
    Map<String, Integer> have,
    Batch batch,
    Optional<Page> page,
    Optional<Integer> staged) {}
