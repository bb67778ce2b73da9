package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DiagnosisTest {

  private static List<Cause> causes(Bug bug, OfficialTest test, long seed, Figures limits) {
    Transcript transcript = new Transcript();
    return Diagnosis.findCauses(BeginnerNode.run(bug, test, seed, transcript), transcript, limits);
  }

  @ParameterizedTest
  @MethodSource("dev.glomers.simulation.diagnosis.Bug#all")
  void mostRunsThatExposeABugProveItsMistakeAndNoneProvesAnother(Bug bug) {
    List<List<Cause>> failures =
        LongStream.range(0, bug.seedCount())
            .parallel()
            .mapToObj(bug::diagnose)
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
