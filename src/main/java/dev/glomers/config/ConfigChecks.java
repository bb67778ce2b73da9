package dev.glomers.config;

import dev.glomers.support.error.InvalidSettingException;
import dev.glomers.support.text.Notice;

/** Validates configuration properties, so that a node with an invalid value fails at startup. */
public final class ConfigChecks {
  private ConfigChecks() {}

  /**
   * Checks that the value of a property is not below a minimum.
   *
   * @param property the property's full name, for the error message
   * @throws IllegalArgumentException if {@code value} is less than {@code min}
   */
  public static <T extends Comparable<T>> void requireAtLeast(T min, T value, String property) {
    if (value.compareTo(min) < 0) {
      throw new InvalidSettingException(
          property, "too small: " + value + " (allowed: at least " + min + ")");
    }
  }

  /** Checks that the value of a property is not above a maximum, like {@link #requireAtLeast}. */
  public static <T extends Comparable<T>> void requireAtMost(T max, T value, String property) {
    if (value.compareTo(max) > 0) {
      throw new InvalidSettingException(
          property, "too large: " + value + " (allowed: at most " + max + ")");
    }
  }

  /**
   * Warns of settings that are legal, but cannot work well together. A process prints each warning
   * once, however many nodes it simulates.
   */
  public static void warn(String text) {
    Notice.printOnce(text);
  }
}
