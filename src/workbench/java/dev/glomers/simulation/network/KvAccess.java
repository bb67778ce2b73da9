package dev.glomers.simulation.network;

import dev.glomers.protocol.Json;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request that a key-value service has executed, together with the newest value of the request's
 * key. The reply alone does not reveal whether the request ran on an outdated copy of the store.
 *
 * @param type {@code read}, {@code write} or {@code cas}
 * @param expected the value that a cas expected to find, or null for a read or a write
 * @param result the value that was read or written, or null if the service replied with an error
 * @param newest the key's most recently written value after the request, or null if it has none
 */
public record KvAccess(
    String service,
    String sender,
    String type,
    Json key,
    @Nullable Json expected,
    @Nullable Json result,
    @Nullable Json newest) {

  /** Returns whether the request would have had another outcome on the key's newest value. */
  public boolean isStale() {
    boolean isRefusedCas = expected != null && result == null;
    return isRefusedCas ? Objects.equals(expected, newest) : !Objects.equals(result, newest);
  }
}
