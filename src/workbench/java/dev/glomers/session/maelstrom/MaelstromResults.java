package dev.glomers.session.maelstrom;

import static dev.glomers.session.maelstrom.ClojureData.lookUp;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The verdict and the measurements of a finished Maelstrom test.
 *
 * @param store the directory in which Maelstrom saved the logs and results of the test
 * @param reports the map in {@code results.edn}, with the verdict and the report of each checker
 * @param exitStatus Maelstrom's exit status, which gives the verdict if that file is unreadable
 */
record MaelstromResults(Path store, Map<?, ?> reports, int exitStatus) {
  /** Matches the tooltip of a message from one node to another in Maelstrom's diagram. */
  private static final Pattern TO_PEER =
      Pattern.compile("<title ?>(?!c\\d)\\w+ \\S+ (?!c\\d)\\w+ ");

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(E-?\\d+)?");
  private static final double MILLIS_PER_SECOND = 1000;

  static MaelstromResults read(Path store, int exitStatus) {
    String text = readText(store.resolve("results.edn")).orElse("");
    return new MaelstromResults(store, ClojureData.parseMap(text), exitStatus);
  }

  private static Optional<String> readText(Path file) {
    try {
      return Optional.of(TextFiles.decode(Files.readAllBytes(file)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private boolean isReadable() {
    return !lookUp(reports, "valid?").equals("nil");
  }

  /** Returns whether all of Maelstrom's checkers passed the test. */
  boolean valid() {
    return isReadable() ? lookUp(reports, "valid?").equals("true") : exitStatus == 0;
  }

  /** Returns whether a checker rejected the test. An undecided test is not valid either. */
  boolean invalid() {
    return isReadable() ? lookUp(reports, "valid?").equals("false") : exitStatus == 1;
  }

  /** Returns a sentence for each checker that did not pass the test, and any remedy. */
  List<String> explain() {
    if (!isReadable()) {
      return List.of(
          "cannot read results.edn, so Maelstrom's exit status gave the verdict, and no limit was checked");
    }
    List<String> sentences = new ArrayList<>();
    reports.forEach(
        (name, report) -> Findings.describe(name.toString(), report).ifPresent(sentences::add));
    Object workload = lookUp(reports, "workload");
    boolean hasNothingToJudge =
        lookUp(workload, "anomaly-types").toString().equals("[empty-transaction-graph]")
            || (lookUp(workload, "valid?").equals("unknown")
                && lookUp(workload, "stable-count").equals("0"));
    // Failed operations leave nothing to judge either, and a longer test would not help then.
    if (hasNothingToJudge && number("availability", "ok-fraction").equals(Optional.of(1.0))) {
      sentences.add("the test had too few operations for Maelstrom to judge; raise --time-limit");
    }
    return sentences;
  }

  /** Returns the performance figures that Maelstrom measured, with all times in milliseconds. */
  Figures figures() {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    for (Figure figure : Figure.values()) {
      measurement(figure).ifPresent(value -> figures.put(figure, value));
    }
    return new Figures(figures);
  }

  private Optional<Double> measurement(Figure figure) {
    // The keys of stable-latencies are quantiles.
    return switch (figure) {
      case MSGS_PER_OP -> number("net", "servers", "msgs-per-op");
      case ALL_MSGS_PER_OP -> number("net", "all", "msgs-per-op");
      case LATENCY_MEDIAN -> number("workload", "stable-latencies", "0.5");
      case LATENCY_MAX -> number("workload", "stable-latencies", "1");
      case WORST_LAG ->
          number("workload", "worst-realtime-lag", "lag")
              .map(seconds -> seconds * MILLIS_PER_SECOND);
      case AVAILABILITY -> number("availability", "ok-fraction");
    };
  }

  /** Returns a count of the messages between servers, such as {@code send-count}. */
  long serverMessageCount(String key) {
    return number("net", "servers", key).orElse(0.0).longValue();
  }

  /**
   * Returns whether a node has sent a message to another node. Maelstrom's counts include the
   * messages to services, which no partition cuts off, so only its diagram shows the difference.
   */
  boolean nodesCommunicate() {
    return readText(store.resolve("messages.svg"))
        .filter(svg -> svg.contains("</svg>"))
        .map(svg -> TO_PEER.matcher(svg).find())
        .orElse(true);
  }

  private Optional<Double> number(String... path) {
    return Optional.of(lookUp(reports, path).toString())
        .filter(NUMBER.asMatchPredicate())
        .map(Double::valueOf);
  }
}
