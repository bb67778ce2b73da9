package dev.glomers.workload.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a node's own source code.
 *
 * @param path the file as the compiler recorded it, with slashes. Go records a whole path, and Java
 *     a path that begins with the package's directories.
 * @param number the line's number, counted from 1
 */
public record SourceLine(String path, int number) {
  /** Matches a frame of a Java stack trace. The groups are the package, the file and the line. */
  private static final Pattern JAVA_FRAME =
      Pattern.compile("at ([\\w.]+[.])?[^.]+[.][^.]+\\((\\w+[.]java):(\\d{1,9})\\)");

  /** Returns the line of a frame such as {@code at org.acme.Echo.start(Echo.java:9)}. */
  public static Optional<SourceLine> ofJavaFrame(String frame) {
    Matcher parts = JAVA_FRAME.matcher(frame);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String directory = Objects.requireNonNullElse(parts.group(1), "").replace('.', '/');
    return Optional.of(
        new SourceLine(directory + parts.group(2), Integer.parseInt(parts.group(3))));
  }

  /**
   * Describes a line and its callers, such as {@code store.go:45 ← 72 ← main.go:30}. A caller in
   * the same file has only its number.
   */
  public static String describe(List<SourceLine> stack) {
    List<String> parts = new ArrayList<>();
    String previousPath = null;
    for (SourceLine line : stack) {
      parts.add(line.path.equals(previousPath) ? String.valueOf(line.number) : line.toString());
      previousPath = line.path;
    }
    return String.join(" ← ", parts);
  }

  /** Returns the file's name without its directory, and the number, such as {@code main.go:38}. */
  @Override
  public String toString() {
    return path.substring(path.lastIndexOf('/') + 1) + ":" + number;
  }
}
