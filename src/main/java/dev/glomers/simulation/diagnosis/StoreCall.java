package dev.glomers.simulation.diagnosis;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.KvAccess;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request that a key-value store has executed, with the key's true value before and after it.
 *
 * @param before the newest value of the key before the request, or null if it had none
 * @param previousChange the call that had written that value
 */
record StoreCall(
    TracedMessage request,
    KvAccess access,
    @Nullable Json before,
    @Nullable StoreCall previousChange) {
  private static final Pattern NODE_ID = Pattern.compile("[^A-Za-z]n\\d+");
  private static final Pattern NON_DIGITS = Pattern.compile("\\D+");

  String node() {
    return request.src();
  }

  String store() {
    return request.dest();
  }

  TracedMessage reply() {
    return request.reply().orElseThrow();
  }

  /** Names the key and its store, such as {@code "sum" in seq-kv}. */
  String location() {
    return Phrases.abbreviate(access.key().toString()) + " in " + store();
  }

  /**
   * Returns the numbers in the key's name, apart from node ids. For example, {@code log.9/n1/4}
   * contains 9 and 4.
   */
  List<Integer> keyNumbers() {
    String name = NODE_ID.matcher(access.key().toString()).replaceAll(" ");
    return Numbers.in(NON_DIGITS.matcher(name).replaceAll(" "));
  }

  boolean hasSameLocation(StoreCall other) {
    return store().equals(other.store()) && access.key().equals(other.access.key());
  }

  boolean isRead() {
    return request.hasType("read");
  }

  boolean isPlainWrite() {
    return request.hasType("write");
  }

  boolean isRefusedCas() {
    return request.hasType("cas") && request.wasRefused();
  }

  boolean changedValue() {
    return !Objects.equals(before, access.newest());
  }

  /**
   * Returns whether a read or a cas ran on an outdated copy of the store, and so missed a write.
   */
  boolean isStale() {
    return !isPlainWrite() && access.isStale();
  }

  JsonTree valueBefore() {
    return JsonTree.of(before);
  }

  JsonTree valueAfter() {
    return JsonTree.of(access.newest());
  }

  /** Returns the value that the store reported or accepted. It is missing after an error. */
  JsonTree result() {
    return JsonTree.of(access.result());
  }

  /** Returns the value that a write or a cas asked the store to hold. */
  JsonTree proposal() {
    return request.body().get(isPlainWrite() ? "value" : "to");
  }

  /** Returns the request and the reply. */
  List<TracedMessage> messages() {
    return request.withReply();
  }

  // Each call happens once. The generated methods would walk the whole chain of changes.
  @Override
  public boolean equals(Object other) {
    return other instanceof StoreCall call && request.equals(call.request);
  }

  @Override
  public int hashCode() {
    return request.hashCode();
  }

  @Override
  public String toString() {
    return request.type() + " of " + location();
  }
}
