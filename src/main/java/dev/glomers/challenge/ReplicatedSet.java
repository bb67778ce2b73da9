package dev.glomers.challenge;

import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Invariants;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A set that all nodes add to, and that is read as an array, often. */
public final class ReplicatedSet implements Items {
  private final Replication log;
  private final Set<Json> values = new HashSet<>();

  /** The array but for its end: to write it for each read would be most of a node's work. */
  private byte[] text = {'['};

  private int length;

  public ReplicatedSet(Replication log) {
    this.log = log;
  }

  /** Adds a value; done once it is as safe as promised. Reads show the value from then on. */
  public CompletionStage<Void> add(Json value) {
    CompletionStage<Void> safe = values.contains(value) ? log.safe() : log.add(value);
    return safe.thenRun(() -> show(value));
  }

  @Override
  public void take(String origin, int end, Json value) {
    show(value);
  }

  @Override
  public void invariants(Invariants always) {
    always.grows("the number of values that are read", values.size());
  }

  @Override
  public Map<String, ?> shows() {
    return Map.of("values", values.size());
  }

  private void show(Json value) {
    if (values.add(value)) {
      int end = length + 1 + value.length();
      text = end <= text.length ? text : Arrays.copyOf(text, 2 * end);
      text[length] = (byte) (length == 0 ? '[' : ',');
      value.copyTo(text, length + 1);
      length = end;
    }
  }

  /** Every value once, in the order of arrival. */
  public Json array() {
    byte[] array = Arrays.copyOf(text, Math.max(length, 1) + 1);
    array[array.length - 1] = ']';
    return Json.ofTrustedText(array);
  }
}
