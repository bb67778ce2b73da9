package dev.glomers.simulation.network;

import dev.glomers.protocol.Json;
import java.util.List;

/**
 * The value that a node holds for one key, as {@link Trace#exposedRegisters} reports it.
 *
 * @param timestamp identifies the transaction that wrote the value. Timestamps are compared
 *     lexicographically.
 */
public record RegisterVersion(Json value, List<Long> timestamp) {}
