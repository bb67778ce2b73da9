/**
 * The two gossip messages, and the state that a node keeps about each other node: which arrivals
 * the peer holds, its round-trip time and clock, and whether it responds. This package decides what
 * a message contains; the {@code scheduling} package decides when to send it.
 *
 * <p>Start with {@link dev.glomers.gossip.peers.Batch}, and then read {@link
 * dev.glomers.gossip.peers.PeerProgress} and {@link dev.glomers.gossip.peers.Peer}. Only stability
 * needs {@link dev.glomers.gossip.peers.Confirmations}, and only a large backlog needs {@link
 * dev.glomers.gossip.peers.PageTransfer}.
 */
package dev.glomers.gossip.peers;
