package dev.glomers.runtime;

import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Selects which of Maelstrom's key-value stores an injected {@link KvClient} talks to.
 *
 * <pre>{@code
 * MyCounter(@Store("seq-kv") KvClient kv) {
 *   this.kv = kv;
 * }
 * }</pre>
 *
 * <p>Use this annotation in a class, not in a record. Quarkus would mistake the record's annotated
 * accessor for a second producer of the client.
 */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface Store {
  /**
   * The name of the store: {@code lin-kv} (linearizable), {@code seq-kv} (sequentially consistent)
   * or {@code lww-kv} (eventually consistent, and the last write wins).
   */
  String value();
}
