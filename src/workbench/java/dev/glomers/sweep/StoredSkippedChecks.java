package dev.glomers.sweep;

import dev.glomers.history.SkippedCheck;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the skipped checks of a {@link SweepLine}, which stores only their descriptions. The words
 * in this class are therefore part of that format, and must match the lines of every release.
 */
final class StoredSkippedChecks {
  private static final String DOUBT = "whether the simulator has caused the failure: ";

  private static final Pattern EARLY_END =
      Pattern.compile("ended early, because it was certain to fail at (\\d{1,9})[.,](\\d{3}) s");

  /** Captures the first option of a remedy. */
  private static final Pattern REMEDY =
      Pattern.compile("^(?:never-ok|whether key).*; \\w+ (--\\S+)");

  /** The beginnings of the descriptions of those checks that leave the verdict open. */
  private static final List<String> OPEN_CHECKS =
      List.of(
          "never-ok",
          "went-back",
          "whether key",
          "the history",
          "the rest of the run",
          "the verdict of real processes");

  private StoredSkippedChecks() {}

  static SkippedCheck parse(String description) {
    for (SkippedCheck known : SkippedCheck.Simple.values()) {
      if (known.description().equals(description)) {
        return known;
      }
    }
    if (description.startsWith(DOUBT)) {
      return new SkippedCheck.Doubt(description.substring(DOUBT.length()));
    }
    Matcher end = EARLY_END.matcher(description);
    if (end.find()) {
      return new SkippedCheck.EndedEarly(Long.parseLong(end.group(1) + end.group(2)));
    }
    Matcher remedy = REMEDY.matcher(description);
    return new SkippedCheck.Text(
        description,
        OPEN_CHECKS.stream().anyMatch(description::startsWith),
        remedy.find() ? remedy.group(1) : description);
  }
}
