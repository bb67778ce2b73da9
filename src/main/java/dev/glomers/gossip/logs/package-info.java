/**
 * The replicated data that one node holds: a prefix of the append-only log of every incarnation.
 * This package knows nothing about peers, timers or the network.
 *
 * <p>Start with {@link dev.glomers.gossip.logs.Arrival}, the unit of replication, and then read
 * {@link dev.glomers.gossip.logs.Replica}, which stores the arrivals.
 */
package dev.glomers.gossip.logs;
