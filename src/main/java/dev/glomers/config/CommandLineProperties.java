package dev.glomers.config;

import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The properties that the {@code -D} options of this command have set. They are system properties,
 * but unlike the JVM's own they must be passed on to node processes and to reproduce a run.
 */
public final class CommandLineProperties {
  private static volatile Map<String, String> current = Map.of();

  /** The previous values of the system properties that {@link #current} has replaced. */
  private static final Properties REPLACED = new Properties();

  private CommandLineProperties() {}

  /** Sets these system properties, until the next call of this method or of {@link #clear}. */
  public static void set(Map<String, String> properties) {
    clear();
    current = Collections.unmodifiableMap(new TreeMap<>(properties));
    for (Map.Entry<String, String> property : properties.entrySet()) {
      String previous = System.setProperty(property.getKey(), property.getValue());
      if (previous != null) {
        REPLACED.setProperty(property.getKey(), previous);
      }
    }
  }

  /** Restores the system properties. Dev mode and tests run many commands in one JVM. */
  public static void clear() {
    System.getProperties().keySet().removeAll(current.keySet());
    System.getProperties().putAll(REPLACED);
    REPLACED.clear();
    current = Map.of();
  }

  /** Returns the properties, sorted by name. */
  public static Map<String, String> get() {
    return current;
  }
}
