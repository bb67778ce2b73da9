package dev.glomers.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.part.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that each counterexample of the course shows the diagram of the run that the step's link
 * names. With {@code -Dmanual.update}, this test first writes the diagrams.
 */
class CourseDiagramsReferenceTest {
  /** A step that fails by missing a limit of the whole official test has no counterexample. */
  static List<CourseTest.Step> stepsWithACounterexample() throws IOException {
    return CourseTest.laterSteps().stream().filter(step -> !runOf(step).official()).toList();
  }

  @ParameterizedTest
  @MethodSource("stepsWithACounterexample")
  void stepShowsTheDiagramOfItsFailure(CourseTest.Step step) throws IOException {
    SimulatedRun run = runOf(step);
    Explanation explanation =
        Explainer.explain(run.simulation(), run.seed(), run.limits())
            .orElseThrow()
            .withSourceText(SourceFiles::read);
    String svg =
        new SequenceDiagram(run.title(), withoutHint(explanation))
            .toSvg(SequenceDiagram.Size.MEDIUM);

    String image = "images/" + run.part().solution().name() + ".svg";
    Path file = Path.of("src/docs", image);
    if (Boolean.getBoolean("manual.update")) {
      Files.writeString(file, svg);
    }
    assertThat(file)
        .as("to regenerate %s, run ./mvnw test -Dtest='*ReferenceTest' -Dmanual.update", file)
        .hasContent(svg);
    assertThat(step.section().relativeLinks()).contains("../" + image);
  }

  private static SimulatedRun runOf(CourseTest.Step step) {
    return SimulatedRun.of(RunAddress.parse(CourseTest.link(step)), Parts.find()::get);
  }

  /** The course folds its own hints, so that a reader can first try to find the fix. */
  private static Explanation withoutHint(Explanation full) {
    return new Explanation(
        full.headline(), full.rows(), full.facts(), full.waits(), full.log(), full.source(), "");
  }
}
