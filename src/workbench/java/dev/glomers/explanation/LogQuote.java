package dev.glomers.explanation;

import dev.glomers.explanation.focus.BodyText;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.Transcript.LogEntry;
import dev.glomers.support.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Quotes what the failing node logged last. A <i>record</i> of a log is a line together with the
 * stack trace that follows it. The quote never begins in the middle of a record.
 */
final class LogQuote {
  private static final int MAX_RECORDS = 3;
  private static final int MAX_FRAMES = 3;
  private static final int MAX_LINE_LENGTH = 200;

  /** Matches a line that continues a record. Each line begins with its node's ID. */
  private static final Pattern CONTINUATION =
      Pattern.compile("\\S+: (\\t|  |}?$|Caused by:|goroutine \\d+ \\[|stack backtrace:|note: )");

  /** Matches the place of a Go frame, which follows a line that is not indented. */
  private static final Pattern GO_PLACE = Pattern.compile("\\S+: \\t.*[.]go:\\d");

  private LogQuote() {}

  /**
   * Returns the first lines of the last records, or no lines if the anomaly already quotes stderr.
   * If one of those records has a stack trace, the quote begins there, and has its first frames.
   */
  static List<String> of(Focus focus) {
    List<LogEntry> log =
        focus.run().transcript().log().stream()
            .filter(line -> focus.failingNode().filter(line.node()::equals).isPresent())
            .filter(line -> line.timeNanos() <= focus.endNanos() && focus.violator().isEmpty())
            .toList();
    List<String> quote = new ArrayList<>();
    int end = log.size();
    for (int start = end - 1; start >= 0 && quote.size() < MAX_RECORDS; start--) {
      LogEntry first = log.get(start);
      boolean isGoFrame =
          start + 1 < end && GO_PLACE.matcher(log.get(start + 1).text()).lookingAt();
      if (!isGoFrame && !CONTINUATION.matcher(first.text()).lookingAt()) {
        List<String> frames = toFrames(log.subList(start + 1, end));
        quote.addAll(0, frames.stream().map("  "::concat).toList());
        quote.add(0, Phrases.time(first.timeNanos()) + "  " + cut(first.text()));
        if (!frames.isEmpty()) {
          break;
        }
        end = start;
      }
    }
    return quote;
  }

  private static List<String> toFrames(List<LogEntry> lines) {
    return lines.stream()
        .map(line -> cut(line.text().split(": ", 2)[1].strip()))
        .filter(frame -> !frame.isEmpty())
        .limit(MAX_FRAMES)
        .toList();
  }

  private static String cut(String text) {
    return BodyText.cut(text.lines().findFirst().orElse(""), MAX_LINE_LENGTH);
  }
}
