package dev.glomers.cli;

import io.quarkus.runtime.configuration.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration option, such as {@code 90s}, in the syntax of Quarkus's configuration. */
final class TimeConverter implements ITypeConverter<Duration> {
  /** The longest duration: 100 years. Deadlines are nanoseconds, which overflow after 292 years. */
  private static final Duration MAX_DURATION = Duration.ofDays(36_500);

  @Override
  public Duration convert(String text) {
    Duration duration = parse(text);
    if (duration.abs().compareTo(MAX_DURATION) > 0) {
      throw new TypeConversionException(
          text + " exceeds the limit of " + MAX_DURATION.toDays() + "d");
    }
    return duration;
  }

  private static Duration parse(String text) {
    try {
      Duration duration = DurationConverter.parseDuration(text);
      if (duration != null) {
        return duration;
      }
    } catch (IllegalArgumentException e) {
      // The library's message is about Java's syntax, so the message below replaces it.
    }
    throw new TypeConversionException(
        "expected a duration such as 90s or 10m, but got: '" + text + "'");
  }
}
