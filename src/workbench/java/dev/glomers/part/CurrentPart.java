package dev.glomers.part;

import dev.glomers.config.ThreadConfig;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part that the current thread is simulating. One process may simulate several parts at once,
 * so code that a node reaches through static methods, such as logging, looks up its part here.
 */
public final class CurrentPart {
  private CurrentPart() {}

  /** Returns the part that the current thread is simulating, or null if there is none. */
  public static @Nullable Part get() {
    return ThreadConfig.owner() instanceof Part part ? part : null;
  }

  /** Calls an action with the given current part, and then restores the previous current part. */
  public static <T> T callWith(@Nullable Part part, Supplier<T> action) {
    return ThreadConfig.callWith(part, action);
  }
}
