/**
 * Saves replicated items so that a node recovers them after a crash. {@link
 * dev.glomers.gossip.persistence.Persister} is the interface; start there. One implementation
 * writes a journal on the local disk, and the other writes to one of Maelstrom's key-value stores.
 */
package dev.glomers.gossip.persistence;
