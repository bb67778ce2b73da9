package dev.glomers.browser.config;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Converts the text of a property to a Java type, in place of SmallRye Config's converters. */
final class PropertyConverter {
  /** The length of each unit of duration in milliseconds. A bare number means seconds. */
  private static final Map<String, Integer> MILLIS_PER_UNIT =
      Map.of("ms", 1, "", 1000, "s", 1000, "m", 60_000, "h", 3_600_000);

  private PropertyConverter() {}

  /** Converts a text, or throws an {@link IllegalArgumentException} that names the property. */
  static Object convert(String name, String text, Type type) {
    try {
      return convert(text, type);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(name + ": cannot be " + text, e);
    }
  }

  private static Object convert(String text, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type elementType = generic.getActualTypeArguments()[0];
      return generic.getRawType() == Optional.class
          ? Optional.of(text)
              .filter(value -> !value.isEmpty())
              .map(value -> convert(value, elementType))
          : Stream.of(text.split(",")).map(item -> convert(item, elementType)).toList();
    } else if (type == OptionalDouble.class) {
      return text.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(text));
    } else if (type == Duration.class) {
      return parseDuration(text.toLowerCase(Locale.ROOT));
    } else if (type == int.class) {
      return Integer.valueOf(text);
    } else if (type == long.class) {
      return Long.valueOf(text);
    } else if (type == double.class) {
      return Double.valueOf(text);
    } else if (type == boolean.class) {
      return List.of("true", "1", "yes", "y", "on").contains(text.toLowerCase(Locale.ROOT));
    } else if (type == String.class) {
      return text;
    }
    return Stream.of(((Class<?>) type).getEnumConstants())
        .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(text.replace('-', '_')))
        .findFirst()
        .orElseThrow();
  }

  /** Parses a lower-case duration with a single unit, such as "1.5s", "200ms" or "pt1m". */
  private static Duration parseDuration(String text) {
    String unit = text.replaceFirst("(pt)?[\\d.]+", "");
    int millisPerUnit = Objects.requireNonNull(MILLIS_PER_UNIT.get(unit));
    double amount = Double.parseDouble(text.replaceAll("[a-z]", ""));
    return Duration.ofNanos(Math.round(amount * millisPerUnit * 1e6));
  }
}
