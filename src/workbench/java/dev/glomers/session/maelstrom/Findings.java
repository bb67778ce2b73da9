package dev.glomers.session.maelstrom;

import static dev.glomers.session.maelstrom.ClojureData.lookUp;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Quotes what Maelstrom's checkers have found. A checker's report is a map with a verdict under
 * {@code valid?}, and may contain further reports, such as one for each key of lin-kv.
 */
final class Findings {
  /** Matches the keys under which the reports state their findings. */
  private static final Pattern FINDING_KEY =
      Pattern.compile(
          "(anomaly|bad-error)-types|(lost|duplicated)(-count)?|acceptable|errors?|final-(reads|paths)|cause|ok-fraction");

  /** Matches the message of an exception, or of an operation that a model has refused. */
  private static final Pattern MESSAGE =
      Pattern.compile("(?:message|model=\\{msg)=\"((?:[^\"\\\\]++|\\\\.)++)");

  private static final int MAX_QUOTE_LENGTH = 110;

  private record Failure(String path, boolean isUndecided, Map<?, ?> report) {}

  private Findings() {}

  /** Returns a sentence about a checker's report, unless that checker has passed the test. */
  static Optional<String> describe(String checker, Object report) {
    return innermostFailure(checker, report).map(Findings::describe);
  }

  /** Returns one report that did not pass. A rejection wins over an undecided report. */
  private static Optional<Failure> innermostFailure(String path, Object value) {
    Object verdict = lookUp(value, "valid?");
    // The crashes of Kafka's clients are deliberate, and never succeed.
    if (!(value instanceof Map<?, ?> map) || verdict.equals("true") || path.endsWith("/crash")) {
      return Optional.empty();
    }
    Failure own = verdict.equals("nil") ? null : new Failure(path, verdict.equals("unknown"), map);
    return map.entrySet().stream()
        .flatMap(entry -> innermostFailure(path + "/" + entry.getKey(), entry.getValue()).stream())
        .min(Comparator.comparing(Failure::isUndecided))
        .or(() -> Optional.ofNullable(own));
  }

  private static String describe(Failure failure) {
    if (failure.path.startsWith("stats/by-f/")) {
      return "no %s succeeded (0 of %s), which Maelstrom rejects"
          .formatted(failure.path.replace("stats/by-f/", ""), lookUp(failure.report, "count"));
    }
    String finding =
        failure.report.entrySet().stream()
            .filter(entry -> FINDING_KEY.matcher(entry.getKey().toString()).matches())
            .filter(entry -> !List.of("nil", "0", List.of(), Map.of()).contains(entry.getValue()))
            .map(entry -> quote(entry.getKey() + " " + entry.getValue()))
            .sorted(Comparator.comparingInt(String::length))
            .limit(2)
            .collect(Collectors.joining("; "));
    return "Maelstrom's checker %s %s: %s"
        .formatted(
            failure.path,
            failure.isUndecided ? "could not decide" : "failed",
            finding.isEmpty() ? quote(failure.report.toString()) : finding);
  }

  /** Returns the first message in the text, or else the beginning of the text. */
  private static String quote(String text) {
    Matcher message = MESSAGE.matcher(text);
    String quote =
        message.find() ? message.group(1).replace("\\\"", "\"").replace("\\n", " ") : text;
    return quote.length() > MAX_QUOTE_LENGTH ? quote.substring(0, MAX_QUOTE_LENGTH) + "..." : quote;
  }
}
