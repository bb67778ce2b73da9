package dev.glomers.simulation.world;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where the user's methods have returned or thrown each object during one event. Only the
 * classes of a quick build report their exits, through {@link GuardedCalls#leaveWith}.
 */
final class MethodExits {
  private static final ThreadLocal<@Nullable MethodExits> OF_THREAD = new ThreadLocal<>();

  /** Bounds both the stack traces of a long event and the search through a large reply. */
  private static final int MAX_OBJECTS = 500;

  /**
   * For each object, the stack of the first method that returned it, which is the one that made it.
   */
  private final IdentityHashMap<Object, Throwable> sitesByObject = new IdentityHashMap<>();

  void recordDuring(Runnable event) {
    OF_THREAD.set(this);
    try {
      event.run();
    } finally {
      OF_THREAD.remove();
    }
  }

  static void record(@Nullable Object result) {
    MethodExits exits = OF_THREAD.get();
    // Equal small numbers are one object, so their identity says nothing.
    if (exits != null
        && result != null
        && !(result instanceof Number || result instanceof Boolean)) {
      if (exits.sitesByObject.size() >= MAX_OBJECTS) {
        exits.sitesByObject.clear(); // The reply is among the last results.
      }
      exits.sitesByObject.computeIfAbsent(result, unused -> new Throwable());
    }
  }

  /**
   * Returns the exit of the method that made a result. If a helper has supplied a part of the
   * result, its exit says more, because its stack includes the caller. Returns null if no exit is
   * known.
   */
  @Nullable Throwable findMakerOf(Object result) {
    List<Object> parts =
        new ArrayList<>(sitesByObject.isEmpty() ? List.of() : BeanFields.partsOf(result));
    for (int i = 0; i < Math.min(parts.size(), MAX_OBJECTS); i++) {
      Throwable site = sitesByObject.get(parts.get(i));
      if (site != null) {
        return site;
      }
      parts.addAll(BeanFields.partsOf(parts.get(i)));
    }
    return sitesByObject.get(result);
  }
}
