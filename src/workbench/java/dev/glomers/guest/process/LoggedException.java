package dev.glomers.guest.process;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An exception as the {@code ExceptionLog} of a bean's node writes it to stderr, in one line.
 *
 * @param source is "handler", "timer" or "callback"
 * @param frames holds the innermost frame, if the line has one
 */
record LoggedException(String source, String error, List<String> frames) {
  private static final Pattern LINE =
      Pattern.compile(
          "\\S+: (?<source>handler|timer|callback) failed: (?<error>[\\p{L}\\d_.$]+(: .*?)?)"
              + "( (?<frame>at \\S+\\(\\S+:\\d+\\)).*)?");

  static Optional<LoggedException> parse(String line) {
    Matcher match = LINE.matcher(line);
    if (!match.matches()) {
      return Optional.empty();
    }
    List<String> frames = Optional.ofNullable(match.group("frame")).stream().toList();
    return Optional.of(new LoggedException(match.group("source"), match.group("error"), frames));
  }
}
