package dev.glomers.part;

import dev.glomers.part.Figures.Figure;
import io.smallrye.config.SmallRyeConfig;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Turns the values of a part's properties into its tests and limits. */
final class TestProperties {
  private TestProperties() {}

  /** Reads a part's first test and, if it differs from the first, its second test. */
  static List<OfficialTest> readTests(String workload, SmallRyeConfig config) {
    OfficialTest first =
        readOptions(OfficialTest.of(workload), PartProperties.FIRST_TEST_PREFIX, config);
    OfficialTest second = readOptions(first.but(), PartProperties.SECOND_TEST_PREFIX, config);
    return second.equals(first) ? List.of(first) : List.of(first, second);
  }

  /** Sets each test option that the configuration has under the prefix, and builds the test. */
  private static OfficialTest readOptions(
      OfficialTest.Builder test, String prefix, SmallRyeConfig config) {
    try {
      for (TestOption<?> option : TestOption.ALL) {
        // Reading every option as a list also accepts the indexed form, such as nemesis[0]=kill.
        config
            .getOptionalValues(prefix + option.name(), String.class)
            .ifPresent(elements -> test.read(option, String.join(",", elements)));
      }
      return test.build();
    } catch (InvalidOptionException e) {
      throw e.blame(prefix + e.option());
    }
  }

  /** Converts the bounds that a part sets to figures, whose times are in milliseconds. */
  static Figures toFigures(PartConfig.Bounds bounds) {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    bounds.msgsPerOp().ifPresent(bound -> figures.put(Figure.MSGS_PER_OP, bound));
    bounds.latencyMedian().ifPresent(bound -> figures.put(Figure.LATENCY_MEDIAN, toMillis(bound)));
    bounds.latencyMax().ifPresent(bound -> figures.put(Figure.LATENCY_MAX, toMillis(bound)));
    bounds.worstLag().ifPresent(bound -> figures.put(Figure.WORST_LAG, toMillis(bound)));
    return new Figures(figures);
  }

  private static double toMillis(Duration duration) {
    return duration.toNanos() / 1e6;
  }
}
