package dev.glomers.simulation.world;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a life last claimed, by name. After each event it names the same, as a rule in one order.
 */
final class Claims {
  private final Map<String, Claim> named = new HashMap<>();
  private Claim last = new Claim("");

  static final class Claim {
    private final String name;

    /** The one that followed it the last time. */
    private @Nullable Claim next;

    boolean isMade;
    long value;

    private Claim(String name) {
      this.name = name;
    }
  }

  Claim get(String name) {
    Claim claim = last.next;
    if (claim == null || claim.name != name) {
      claim = named.computeIfAbsent(name, Claim::new);
      last.next = claim;
    }
    last = claim;
    return claim;
  }

  boolean isEmpty() {
    return named.isEmpty();
  }
}
