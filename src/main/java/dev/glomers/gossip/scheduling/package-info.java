/**
 * Decides which peers a node sends gossip messages to, and when.
 *
 * <ul>
 *   <li>{@link dev.glomers.gossip.scheduling.Outbox} sends all messages, and gathers new items and
 *       acks into batches. Start there.
 *   <li>{@link dev.glomers.gossip.scheduling.Role} holds the timing rules that differ between a
 *       mesh node, the hub of a star, and a leaf.
 *   <li>{@link dev.glomers.gossip.scheduling.Membership} lists the peers and chooses the role.
 *   <li>{@link dev.glomers.gossip.scheduling.Repair} handles lost messages and silent peers.
 *   <li>{@link dev.glomers.gossip.scheduling.WriteStallDetector} notices when this node's own disk
 *       or store is stuck.
 * </ul>
 *
 * <p>A point in time is a {@link java.time.Duration} since the start of the node.
 */
package dev.glomers.gossip.scheduling;
