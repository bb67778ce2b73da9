package dev.glomers.challenge.textbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.search.DeterminismCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Simulates the textbook solution of each official part. The nightly workflow runs more seeds. */
class TextbookSolutionsTest {
  private static final int MAX_LINES = 150;

  static List<Part> officialParts() {
    return Parts.find().matching("all").stream()
        .filter(part -> part.name().matches("[1-6][a-e]?-.*"))
        .map(part -> part.with(Map.of(Solution.PROPERTY, Solution.TEXTBOOK.name())))
        .toList();
  }

  @Test
  void allOfficialPartsHaveATextbookSolution() {
    assertThat(officialParts())
        .hasSize(14)
        .allMatch(part -> part.challenge().startsWith("textbook-"));
  }

  @ParameterizedTest
  @MethodSource("officialParts")
  void solutionPassesItsOfficialTestsWithinTheLimits(Part part) {
    for (OfficialTest test : part.tests()) {
      Run run = Simulation.of(part, Tests.affordable(part, test)).run(1);

      assertThat(run.anomalies()).isEmpty();
      assertThat(run.measured().overLimit(part.limit())).isEmpty();
    }
  }

  /** Most official tests have no latency, so their requests hardly ever overlap. */
  @ParameterizedTest
  @MethodSource("officialParts")
  void solutionIsValidWhenMessagesOvertakeEachOther(Part part) {
    assertThat(Tests.invalidRuns(onJitteryNetwork(part), Suite.seeds(20))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("officialParts")
  @Tag("long")
  void solutionProducesTheSameTraceWhenASeedIsRunTwice(Part part) {
    assertThat(DeterminismCheck.findDivergence(onJitteryNetwork(part), 1)).isEmpty();
  }

  @Test
  void everyStepIsShortEnoughToReadAtOnce() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/main/java/dev/glomers/challenge/textbook"))) {
      assertThat(files)
          .isNotEmpty()
          .allSatisfy(
              file -> assertThat(Files.readAllLines(file)).hasSizeLessThanOrEqualTo(MAX_LINES));
    }
  }

  private static Simulation onJitteryNetwork(Part part) {
    OfficialTest.Builder test = part.tests().get(part.tests().size() - 1).but();
    Map.of(
            "time-limit",
            "4",
            "rate",
            "30",
            "key-count",
            "2",
            "latency",
            "20",
            "latency-dist",
            "exponential",
            "nemesis-interval",
            "1")
        .forEach((name, value) -> test.read(TestOption.named(name), value));
    return Simulation.of(part, test.build());
  }
}
