package dev.glomers.simulation.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DiagnosisTest {
  private static final int SEEDS = Integer.getInteger("diagnosis-seeds", 8);

  private static List<Cause> causes(Bug bug, long seed) {
    Figures limits =
        switch (bug) {
          case GOSSIPS_LATE -> new Figures(Map.of(Figure.LATENCY_MAX, 600.0));
          case GOSSIPS_BACK_AND_FORTH -> new Figures(Map.of(Figure.MSGS_PER_OP, 30.0));
          default -> Figures.NONE;
        };
    return causes(bug, bug.test(), seed, limits);
  }

  private static List<Cause> causes(Bug bug, OfficialTest test, long seed, Figures limits) {
    Transcript transcript = new Transcript();
    return Diagnosis.findCauses(BeginnerNode.run(bug, test, seed, transcript), transcript, limits);
  }

  @ParameterizedTest
  @EnumSource
  void mostRunsThatExposeABugProveItsMistakeAndNoneProvesAnother(Bug bug) {
    List<List<Cause>> failures =
        LongStream.range(0, SEEDS)
            .parallel()
            .mapToObj(seed -> causes(bug, seed))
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
    assertThat(Arrays.stream(Bug.values()).map(Bug::mistake)).containsAll(mistakes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          WRONG_IN_REPLY_TO          | read with in_reply_to 77, but the request had msg_id
          THROWS_IN_READ             | KeyError: 'total'.*line 10
          GOSSIPS_THREE_TIMES        | stopped after 3 tries
          GOSSIPS_LATE               | in 1 hop, and 30\\d\\d ms waiting
          GOSSIPS_BACK_AND_FORTH     | gossip: \\d+ messages
          COUNTER_TRUSTS_STALE_READS | was \\w+, but n. had set it to \\d+.*read_ok
          COUNTER_STORES_AFTER_REPLY | acknowledged an add of \\d, and was killed.*add_ok.*n0 is killed
          LOG_COMMIT_RESETS_COUNTER  | gave out offset (\\d+) .* twice.*"offset":\\1.*"offset":\\1
          STORED_LOG_REPLACES_LIST   | replaced the list at "log-\\d+" in lin-kv with one that lacks
          KV_FORWARDS_WRITE_TWICE    | passed one write on to n0 2 times.*could only have been
          """)
  void causeShowsTheFactsThatProveIt(Bug bug, String pattern) {
    Cause cause =
        LongStream.range(0, SEEDS)
            .mapToObj(seed -> causes(bug, seed))
            .flatMap(List::stream)
            .filter(Cause::isProven)
            .findFirst()
            .orElseThrow();
    assertThat(cause.observation() + " " + cause.evidence()).containsPattern(pattern);
  }

  @Test
  void validRunWithinTheLimitsHasNoCauses() {
    OfficialTest test = Bug.GOSSIPS_ONCE.test().but().nemesis(List.of()).build();
    assertThat(causes(Bug.GOSSIPS_ONCE, test, 1, Figures.NONE)).isEmpty();
  }

  @Test
  void messageCountDiagnosisDoesNotMistakeOtherNumbersInAMessageForTheValue() {
    Bug bug = Bug.GOSSIPS_THREE_TIMES;
    OfficialTest test = bug.test().but().nemesis(List.of()).build();
    List<Cause> causes = causes(bug, test, 1, new Figures(Map.of(Figure.MSGS_PER_OP, 1.0)));
    assertThat(causes.get(0).observation()).contains("6 messages to carry value 0 to 2 nodes");
  }

  @Test
  void finalValueOfZeroIsReportedAsZeroAndNotAsNull() {
    assertThat(causes(Bug.TXN_READS_ZERO_FOR_MISSING_KEY, 1).get(0).observation())
        .contains("returned 0 for a key");
  }
}
