package dev.glomers.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.OfficialRun;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generates the README's and the manual's tables of simulated results, by running each part's
 * official test.
 */
@Tag("long")
class ResultsReferenceTest {
  /** The workloads in which the latency of a value is its staleness. */
  private static final Set<String> SET_WORKLOADS = Set.of("broadcast", "g-set");

  /** An odd number, so that each median is the figure of a run. */
  private static final int SEEDS = 11;

  @Test
  void tablesShowTheMediansOfBothSolutions() throws IOException {
    String readme = Files.readString(Path.of("README.md"));
    StringBuilder table =
        new StringBuilder(
            """
            | Part | Messages per operation: textbook | Tuned | Worst staleness (ms): textbook | Tuned |
            | --- | --: | --: | --: | --: |
            """);
    for (Part part : Parts.find().withWorkload()) {
      Figures tuned = measureMedians(part);
      Figures textbook =
          part.textbookChallenge().isPresent()
              ? measureMedians(part.with(Map.of("glomers.solution", "textbook")))
              : Figures.NONE;
      boolean sendsMessages = tuned.find(Figure.MSGS_PER_OP).orElseThrow() > 0;
      if (sendsMessages) {
        table.append(row(part, textbook, tuned));
      }
      // The README's row of a part has the part, two links, and then the two figures.
      readme =
          readme.replaceFirst(
              "(?m)^(\\| %s: (?:[^|]*\\| ){3})[^|]*\\|[^|]*".formatted(Course.numberOf(part)),
              "$1%s | %s "
                  .formatted(
                      textbook.format(Figure.MSGS_PER_OP), tuned.format(Figure.MSGS_PER_OP)));
    }
    new GeneratedSection("results.md", "simulated results").assertIsUpToDate(table.toString());
    assertIsUpToDate(Path.of("README.md"), readme);
  }

  /** The class {@code Course} reads this table, so that {@code check} can show a comparison. */
  @Test
  void courseHasTheFiguresOfTheTextbookSolutions() throws IOException {
    StringBuilder table =
        new StringBuilder(
            "part\tmessages per operation\tmedian latency (ms)\tmaximum latency (ms)\n");
    for (Lesson lesson : Course.lessons()) {
      Part part = Parts.find().get(lesson.number());
      OfficialTest test = OfficialRun.withUsualStartup(part.tests().get(0));
      Figures figures =
          Simulation.of(part.with(Map.of("glomers.solution", "textbook")), test)
              .run(OfficialRun.worstSeedOf(test))
              .measured();
      table.append(
          "%s\t%s\t%.0f\t%.0f\n"
              .formatted(
                  part.name(),
                  figures.format(Figure.MSGS_PER_OP),
                  figures.find(Figure.LATENCY_MEDIAN).orElseThrow(),
                  figures.find(Figure.LATENCY_MAX).orElseThrow()));
    }

    assertIsUpToDate(
        Path.of("src/workbench/resources/dev/glomers/course/textbook-figures.tsv"),
        table.toString());
  }

  private static void assertIsUpToDate(Path file, String text) throws IOException {
    if (Boolean.getBoolean(GeneratedSection.UPDATE_PROPERTY)) {
      Files.writeString(file, text);
    }
    assertThat(file)
        .as("to regenerate %s, run ./mvnw test -Dtest='*ReferenceTest' -Dmanual.update", file)
        .hasContent(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "txn-list-append"})
  void tradeOffOfTheConsensusIntervalIsUpToDate(String name) {
    Part part = Parts.find().get(name).with(Map.of("glomers.consensus.interval", "375ms"));
    Figures figures = measure(part, 1);

    assertThat(Path.of("src/docs/results.md"))
        .content(UTF_8)
        .contains(
            "| `%s` | `consensus.interval=375ms` | %s | The median reply takes %.0f ms"
                .formatted(
                    name,
                    figures.format(Figure.MSGS_PER_OP),
                    figures.find(Figure.LATENCY_MEDIAN).orElseThrow()));
  }

  private static String row(Part part, Figures textbook, Figures tuned) {
    OfficialTest test = part.tests().get(0);
    Figure staleness =
        SET_WORKLOADS.contains(test.workload()) ? Figure.LATENCY_MAX : Figure.WORST_LAG;
    return "| %s%s | %s | %s | %s | %s |\n"
        .formatted(
            part.name(),
            test.nemesis().isEmpty() ? "" : " †",
            textbook.format(Figure.MSGS_PER_OP),
            tuned.format(Figure.MSGS_PER_OP),
            textbook.format(staleness),
            tuned.format(staleness));
  }

  private static Figures measureMedians(Part part) {
    List<Figures> runs =
        IntStream.rangeClosed(1, SEEDS).mapToObj(seed -> measure(part, seed)).toList();
    Map<Figure, Double> medians = new EnumMap<>(Figure.class);
    for (Figure figure : Figure.values()) {
      double[] values =
          runs.stream()
              .flatMap(run -> run.find(figure).stream())
              .mapToDouble(value -> value)
              .sorted()
              .toArray();
      if (values.length > 0) {
        medians.put(figure, values[values.length / 2]);
      }
    }
    return new Figures(medians);
  }

  /** Runs the part's first official test. */
  private static Figures measure(Part part, long seed) {
    Run run = Simulation.of(part, part.tests().get(0)).run(seed);

    assertThat(run.anomalies()).as("the anomalies of %s", part.name()).isEmpty();
    assertThat(run.measured().overLimit(part.limit())).isEmpty();
    return run.measured();
  }
}
