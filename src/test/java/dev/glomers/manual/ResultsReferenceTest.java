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
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates the manual's table of simulated results, by running each part's official test. */
@Tag("long")
class ResultsReferenceTest {
  /** The workloads in which the latency of a value is its staleness. */
  private static final Set<String> SET_WORKLOADS = Set.of("broadcast", "g-set");

  @Test
  void tableShowsTheFiguresOfBothSolutions() throws IOException {
    StringBuilder table =
        new StringBuilder(
            """
            | Part | Messages per operation: textbook | Tuned | Worst staleness (ms): textbook | Tuned |
            | --- | --: | --: | --: | --: |
            """);
    for (Part part : Parts.find().withWorkload()) {
      Figures tuned = measure(part);
      boolean sendsMessages = tuned.find(Figure.MSGS_PER_OP).orElseThrow() > 0;
      if (sendsMessages) {
        table.append(row(part, tuned));
      }
    }
    new GeneratedSection("results.md", "simulated results").assertIsUpToDate(table.toString());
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

    Path file = Path.of("src/workbench/resources/dev/glomers/course/textbook-figures.tsv");
    if (Boolean.getBoolean(GeneratedSection.UPDATE_PROPERTY)) {
      Files.writeString(file, table);
    }
    assertThat(file)
        .as("to regenerate %s, run ./mvnw test -Dtest='*ReferenceTest' -Dmanual.update", file)
        .hasContent(table.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "txn-list-append"})
  void tradeOffOfTheConsensusIntervalIsUpToDate(String name) {
    Part part = Parts.find().get(name).with(Map.of("glomers.consensus.interval", "375ms"));
    Figures figures = measure(part);

    assertThat(Path.of("src/docs/results.md"))
        .content(UTF_8)
        .contains(
            "| `%s` | `consensus.interval=375ms` | %s | The median reply takes %.0f ms"
                .formatted(
                    name,
                    figures.format(Figure.MSGS_PER_OP),
                    figures.find(Figure.LATENCY_MEDIAN).orElseThrow()));
  }

  private static String row(Part part, Figures tuned) {
    OfficialTest test = part.tests().get(0);
    Figures textbook =
        part.textbookChallenge().isPresent()
            ? measure(part.with(Map.of("glomers.solution", "textbook")))
            : Figures.NONE;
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

  /** Runs the part's first official test with the default seed of {@code glomers simulate}. */
  private static Figures measure(Part part) {
    Run run = Simulation.of(part, part.tests().get(0)).run(1);

    assertThat(run.anomalies()).as("the anomalies of %s", part.name()).isEmpty();
    assertThat(run.measured().overLimit(part.limit())).isEmpty();
    return run.measured();
  }
}
