package dev.glomers.output.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.terminal.Console;
import dev.glomers.simulation.Run;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestCases;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests sweeps of part 3d, whose official limit is 30 messages per operation. */
class SweepReportTest {
  private static final TestCase TEST = TestCases.official("3d-broadcast");

  private final Sweep sweep = new Sweep(TEST);

  @Test
  void reportShowsTheLowestSeedThatExceedsALimit() {
    List.of(run(4, 40, ""), run(1, 2, ""), run(3, 31, ""), run(2, 2, "")).forEach(sweep::add);

    assertThat(sweep.representativeSeed()).isEqualTo(3);
    assertThat(report(sweep)).contains("over the limit (2 of 4 seeds)");
    FailureReport failure = FailureReport.of(sweep, sweep.explainWithoutMessages());
    assertThat(failure.replayCommand()).isEqualTo("glomers simulate 3d-broadcast --seed 3");
    assertThat(failure.explanation().headline().sentence()).contains("limit 30");
  }

  @Test
  void seedsAreGroupedByTheirGravestAnomalyAndTheGravestGroupIsExplained() {
    String lost = "{\"kind\":\"lost\",\"words\":\"7\"}";
    String crash = "{\"kind\":\"ended\",\"words\":\"n0 exited\"}";
    List.of(run(5, 2, lost), run(4, 2, lost + "," + crash), run(1, 2, lost)).forEach(sweep::add);

    assertThat(sweep.representativeSeed()).isEqualTo(4);
    assertThat(sweep.explainWithoutMessages().headline().sentence()).isEqualTo("n0 exited");
    assertThat(report(sweep)).contains("ended in seed 4; lost in seeds 1, 5");
  }

  @Test
  void reportNamesOnlyTheLowestOfManyInvalidSeeds() {
    for (int seed = 7; seed > 0; seed--) {
      sweep.add(run(seed, 2, "{\"kind\":\"lost\",\"words\":\"7\"}"));
    }
    assertThat(report(sweep)).contains("lost in seeds 1, 2, 3, 4, 5 and 2 more");
  }

  @Test
  void invalidSeedTakesPrecedenceOverALowerSeedThatOnlyExceedsALimit() {
    sweep.add(run(1, 40, ""));
    sweep.add(run(2, 2, "{\"kind\":\"lost\",\"words\":\"7\"}"));

    assertThat(sweep.representativeSeed()).isEqualTo(2);
    assertThat(sweep.failedCount()).isEqualTo(2);
    assertThat(report(sweep)).contains("invalid (1 of 2 seeds)");
  }

  @Test
  void secondTestOfAPartThatFailsAsTheFirstNeedsNoExplanation() {
    Sweep second = new Sweep(TEST);
    List<Sweep> both = List.of(sweep, second);
    both.forEach(each -> each.add(run(1, 2, "{\"kind\":\"lost\",\"words\":\"7\"}")));

    assertThat(both).filteredOn(each -> each.repeatsFailureOfEarlier(both)).containsExactly(second);
  }

  @Test
  void goalsOfOurSolutionsAreNotShownForAnotherProgram() {
    UserProgram program = new UserProgram(Path.of("node"), UserProgram.Kind.FILE, null, List.of());
    Sweep ofProgram = new Sweep(TestCases.first(TestSpec.of("3d").program(program).build()));
    List.of(sweep, ofProgram).forEach(each -> each.add(run(1, 2, "")));

    assertThat(report(sweep)).contains("  limit ", "  goal ");
    assertThat(report(ofProgram)).contains("  limit ").doesNotContain("goal");
  }

  @Test
  void timeoutsAreReportedForAnySeedOfAnyTest() {
    String line =
        """
        {"test":"3d-broadcast","seed":2,"official":false,"operations":9,"server_messages":2,
         "figures":{"timeouts":3},"anomalies":[],"replay":""}
        """;
    Sweep changed = new Sweep(TEST, /* official= */ false);
    changed.add(run(1, 2, ""));
    changed.add(SweepLine.parse(line).toRun("broadcast"));

    assertThat(report(changed)).contains("3 operations timed out in seed 2");
  }

  private static Run run(long seed, int messagesPerOperation, String anomalies) {
    String line =
        """
        {"test":"3d-broadcast","seed":%d,"official":true,"operations":1,"server_messages":%d,
         "anomalies":[%s],"replay":""}
        """
            .formatted(seed, messagesPerOperation, anomalies);
    return SweepLine.parse(line).toRun("broadcast");
  }

  private static String report(Sweep sweep) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    SweepReport report = new SweepReport(new Console(new PrintStream(text, true, UTF_8)));
    report.add(sweep);
    report.printSummary(/* soughtCoverage= */ false);
    return text.toString(UTF_8);
  }
}
