package dev.glomers.config;

import io.smallrye.config.SmallRyeConfig;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the configuration of the process for one thread. The simulator uses this class to run
 * the nodes of several parts in one process.
 */
public final class ThreadConfig {
  /** An object with a configuration of its own, such as a simulated part. */
  public interface Owner {
    /** Returns the configuration, which may be read at the first call. */
    SmallRyeConfig configuration();
  }

  private static final ThreadLocal<@Nullable Owner> OWNER = new ThreadLocal<>();

  private ThreadConfig() {}

  /** Returns the owner of this thread's configuration, or null if the thread uses the process's. */
  public static @Nullable Owner owner() {
    return OWNER.get();
  }

  /** Calls an action with the owner's configuration, and then restores the previous owner. */
  public static <T> T callWith(@Nullable Owner owner, Supplier<T> action) {
    Owner previous = OWNER.get();
    OWNER.set(owner);
    try {
      return action.get();
    } finally {
      OWNER.set(previous);
    }
  }
}
