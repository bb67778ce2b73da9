package dev.glomers.session.maelstrom;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * The verdict and the measurements of a finished Maelstrom test, read from its {@code results.edn}.
 *
 * @param store the directory in which Maelstrom saved the logs and results of the test
 * @param edn the parsed file: a map with the overall verdict and the report of each checker
 */
record MaelstromResults(Path store, Object edn) {
  private static final String FILE_NAME = "results.edn";

  /** The keys under which Maelstrom's checkers explain a failure, in the order of preference. */
  private static final List<String> REASON_KEYS =
      List.of("bad-error-types", "anomaly-types", "lost", "errors", "ok-fraction");

  private static final double MILLIS_PER_SECOND = 1000;

  static MaelstromResults read(Path store) throws IOException {
    try (Reader file = Files.newBufferedReader(store.resolve(FILE_NAME))) {
      Parseable input = Parsers.newParseable(file);
      Parser parser = Parsers.newParser(Parsers.defaultConfiguration());
      return new MaelstromResults(store, parser.nextValue(input));
    }
  }

  /** Returns whether all of Maelstrom's checkers passed the test. */
  boolean valid() {
    return Boolean.TRUE.equals(lookUp(edn, "valid?"));
  }

  /** Returns whether Maelstrom's checkers could not decide if the test passed or failed. */
  boolean unknown() {
    return newKeyword("unknown").equals(lookUp(edn, "valid?"));
  }

  /** Returns the cause of an {@linkplain #unknown unknown} verdict, and its remedy. */
  String explainUnknown() {
    if (edn.toString().contains("verify gnuplot is installed")) {
      return "Maelstrom could not draw its plots; install gnuplot";
    }
    boolean lacksOperations =
        Long.valueOf(0).equals(lookUp(edn, "workload", "stable-count"))
            || lookUp(edn, "workload", "anomalies", "empty-transaction-graph") != null;
    return lacksOperations
        ? "too few operations succeeded for Maelstrom to judge them; raise --time-limit"
        : "Maelstrom's checker gave up or crashed; run the test again, or lower --rate";
  }

  /** Describes each checker that failed the test, with the reason if its report has one. */
  List<String> failedCheckers() {
    return namesOfFailedReports(edn).stream().map(this::describeFailure).toList();
  }

  private String describeFailure(String checker) {
    if (checker.equals("stats")) {
      List<String> types = namesOfFailedReports(lookUp(edn, "stats", "by-f"));
      types.remove("crash"); // The crashes of Kafka's clients are deliberate, and never succeed.
      return "no %s succeeded, which Maelstrom rejects; if the nodes are correct, raise --time-limit"
          .formatted(types.isEmpty() ? "operation of some type" : String.join(" or ", types));
    }
    for (String key : REASON_KEYS) {
      Object reason = lookUp(edn, checker, key);
      if (reason != null) {
        return "%s (%s %s)".formatted(checker, key, reason);
      }
    }
    return checker;
  }

  /** Returns the keys of the reports in an EDN map whose verdict is false, and not only unknown. */
  private static List<String> namesOfFailedReports(@Nullable Object reports) {
    List<String> names = new ArrayList<>();
    if (reports instanceof Map<?, ?> reportsByName) {
      for (Object key : reportsByName.keySet()) {
        if (key instanceof Keyword name && Boolean.FALSE.equals(lookUp(reports, key, "valid?"))) {
          names.add(name.getName());
        }
      }
    }
    return names;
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
    // The keys of stable-latencies are quantiles. EDN reads the maximum's key, 1, as a Long.
    return switch (figure) {
      case MSGS_PER_OP -> number("net", "servers", "msgs-per-op");
      case ALL_MSGS_PER_OP -> number("net", "all", "msgs-per-op");
      case LATENCY_MEDIAN -> number("workload", "stable-latencies", 0.5);
      case LATENCY_MAX -> number("workload", "stable-latencies", 1L);
      case WORST_LAG ->
          number("workload", "worst-realtime-lag", "lag")
              .map(seconds -> seconds * MILLIS_PER_SECOND);
      case AVAILABILITY -> number("availability", "ok-fraction");
    };
  }

  /** Returns a count of the messages between servers, such as {@code send-count}. */
  long serverMessageCount(String key) {
    return lookUp(edn, "net", "servers", key) instanceof Number count ? count.longValue() : 0;
  }

  private Optional<Double> number(Object... path) {
    return lookUp(edn, path) instanceof Number value
        ? Optional.of(value.doubleValue())
        : Optional.empty();
  }

  /**
   * Returns the value at a path of keys in nested EDN maps, or null if there is no such value. A
   * string in the path stands for the EDN keyword with that name.
   */
  private static @Nullable Object lookUp(@Nullable Object root, Object... path) {
    Object value = root;
    for (Object key : path) {
      Object ednKey = key instanceof String name ? newKeyword(name) : key;
      value = value instanceof Map<?, ?> map ? map.get(ednKey) : null;
    }
    return value;
  }
}
