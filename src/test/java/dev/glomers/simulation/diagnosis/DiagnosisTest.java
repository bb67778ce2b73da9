package dev.glomers.simulation.diagnosis;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Exposures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DiagnosisTest {

  private static Exposures exposures;

  /** Holds, for most bugs, a pattern of the facts with which the cause proves the mistake. */
  private static Map<String, String> sentences;

  @BeforeAll
  static void readTables() throws IOException {
    exposures = new Exposures("diagnosis");
    sentences =
        Files.readAllLines(Path.of("src/test/resources/exposures/diagnosis-sentences.txt")).stream()
            .filter(line -> line.contains(" | "))
            .map(line -> line.split(" \\| ", 2))
            .collect(toMap(fields -> fields[0], fields -> fields[1]));
  }

  private static List<Cause> causes(Bug bug, OfficialTest test, long seed, Figures limits) {
    Transcript transcript = new Transcript();
    return Diagnosis.findCauses(BeginnerNode.run(bug, test, seed, transcript), transcript, limits);
  }

  @ParameterizedTest
  @MethodSource("dev.glomers.simulation.diagnosis.Bug#all")
  void firstCauseProvesTheBugsMistakeWithItsFactsAndNoCauseProvesAnother(Bug bug)
      throws IOException {
    exposures.assertExposed(
        bug.toString(),
        bug.test(),
        (test, seed) -> {
          List<Cause> causes = bug.diagnose(test, seed);
          assertThat(causes).first().matches(Cause::isProven, "is proven");
          assertThat(causes)
              .filteredOn(Cause::isProven)
              .extracting(Cause::mistake)
              .containsOnly(bug.mistake());
          Cause first = causes.get(0);
          if (sentences.containsKey(bug.toString())) {
            assertThat(first.observation() + " " + first.remedy() + " " + first.evidence())
                .containsPattern(sentences.get(bug.toString()));
          }
        });
  }

  @Test
  void tablesNameOnlyBugsThatExist() throws IOException {
    List<String> names = Bug.all().map(Bug::toString).toList();
    assertThat(names).doesNotHaveDuplicates().containsAll(sentences.keySet());
    exposures.assertHasOnly(names);
  }

  @ParameterizedTest
  @MethodSource("dev.glomers.simulation.diagnosis.Bug#all")
  @Tag("long")
  void mostRunsThatExposeABugProveItsMistakeAndNoneProvesAnother(Bug bug) {
    List<List<Cause>> failures =
        LongStream.range(0, bug.seedCount())
            .parallel()
            .mapToObj(seed -> bug.diagnose(bug.test(), seed))
            .filter(causes -> !causes.isEmpty())
            .toList();
    assertThat(failures.stream().flatMap(List::stream).filter(Cause::isProven))
        .allMatch(cause -> cause.mistake() == bug.mistake(), "names " + bug.mistake());
    assertThat(failures.stream().map(causes -> causes.get(0)).filter(Cause::isProven))
        .as("the proven causes among %s", failures)
        .hasSizeGreaterThan(failures.size() / 2);
  }

  @Test
  void everyMistakeThatAnyNodeCanMakeHasABug() {
    Set<Mistake> mistakes =
        EnumSet.complementOf(EnumSet.of(Mistake.UNPROVEN, Mistake.BREAKS_INVARIANT));
    assertThat(Bug.all().map(Bug::mistake)).containsAll(mistakes);
  }

  @Test
  void validRunWithinTheLimitsHasNoCauses() {
    OfficialTest test = BroadcastBug.GOSSIPS_ONCE.test().but().nemesis(List.of()).build();
    assertThat(causes(BroadcastBug.GOSSIPS_ONCE, test, 1, Figures.NONE)).isEmpty();
  }

  @Test
  void messageCountDiagnosisDoesNotMistakeOtherNumbersInAMessageForTheValue() {
    Bug bug = BroadcastBug.GOSSIPS_THREE_TIMES;
    OfficialTest test = bug.test().but().nemesis(List.of()).build();
    List<Cause> causes = causes(bug, test, 1, new Figures(Map.of(Figure.MSGS_PER_OP, 1.0)));
    assertThat(causes.get(0).observation()).contains("6 messages to carry value 0 to 2 nodes");
  }
}
