/**
 * Simulated versions of the services that Maelstrom offers to nodes: the key-value stores {@code
 * lin-kv}, {@code seq-kv} and {@code lww-kv}, and the timestamp oracle {@code lin-tso}. They
 * reproduce Maelstrom's behavior, including its quirks. Begin with {@link
 * dev.glomers.simulation.service.Service}.
 */
package dev.glomers.simulation.service;
