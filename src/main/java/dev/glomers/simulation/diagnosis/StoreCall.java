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
public record StoreCall(
    TracedMessage request,
    KvAccess access,
    @Nullable Json before,
    @Nullable StoreCall previousChange) {
  private static final Pattern NODE_ID = Pattern.compile("[^A-Za-z]n\\d+");
  private static final Pattern NON_DIGITS = Pattern.compile("\\D+");

  public String node() {
    return request.src();
  }

  public String store() {
    return request.dest();
  }

  public TracedMessage reply() {
    return request.reply().orElseThrow();
  }

  /** Names the key and its store, such as {@code "sum" in seq-kv}. */
  public String location() {
    return Phrases.abbreviate(access.key().toString()) + " in " + store();
  }

  /**
   * Returns the numbers in the key's name, apart from node ids. For example, {@code log.9/n1/4}
   * contains 9 and 4.
   */
  public List<Integer> keyNumbers() {
    String name = NODE_ID.matcher(access.key().toString()).replaceAll(" ");
    return Numbers.in(NON_DIGITS.matcher(name).replaceAll(" "));
  }

  public boolean hasSameLocation(StoreCall other) {
    return store().equals(other.store()) && access.key().equals(other.access.key());
  }

  public boolean isRead() {
    return request.hasType("read");
  }

  public boolean isPlainWrite() {
    return request.hasType("write");
  }

  public boolean isRefusedCas() {
    return request.hasType("cas") && request.wasRefused();
  }

  public boolean changedValue() {
    return !Objects.equals(before, access.newest());
  }

  /**
   * Returns whether a read or a cas ran on an outdated copy of the store, and so missed a write.
   */
  public boolean isStale() {
    return !isPlainWrite() && access.isStale();
  }

  public JsonTree valueBefore() {
    return JsonTree.of(before);
  }

  public JsonTree valueAfter() {
    return JsonTree.of(access.newest());
  }

  /** Returns the value that the store reported or accepted. It is missing after an error. */
  public JsonTree result() {
    return JsonTree.of(access.result());
  }

  /** Returns the value that a write or a cas asked the store to hold. */
  public JsonTree proposal() {
    return request.body().get(isPlainWrite() ? "value" : "to");
  }

  /** Returns the request and the reply. */
  public List<TracedMessage> messages() {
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
