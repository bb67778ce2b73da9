package dev.glomers.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.history.Anomaly;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.output.files.OutputWriter;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestCases;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.sweep.Sweep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordingTest {
  private static final Part PART = Parts.find().get("3c-broadcast");
  private static final OfficialTest TEST =
      Tests.of("broadcast", 5, 20, 10, 20, "partition", "kill", "pause");

  private final Recording recording = new Recording(PART, TEST, 1, "glomers simulate it");

  @Test
  void htmlReportIsSelfContainedAndLoadsNoExternalResources() {
    runAndRecord(Simulation.of(PART, TEST));
    assertThat(recording.toHtmlReport())
        .startsWith("<!DOCTYPE html>")
        .contains("<title>3c-broadcast, seed 1: ", BuildVersion.text(), "default-src 'none'")
        .doesNotContain(" src=", "@import", "url(", "connect-src", "{style}", "{given}");
  }

  @Test
  void recordingContainsTheMessagesOperationsAndFaultsOfTheRun() {
    Run run = runAndRecord(Simulation.of(PART, TEST));
    assertThat(countEvents("sent")).isGreaterThanOrEqualTo(run.serverMessages());
    assertThat(countEvents("invoked")).isEqualTo(run.history().orElseThrow().operations().size());
    assertThat(String.join("\n", recording.linesFrom(0)))
        .contains("[\"cut\"", "[\"killed\"", "[\"paused\"", "glomers simulate it");
  }

  @Test
  void limitedRecordingOmitsLaterMessagesButKeepsAllOperations() {
    recording.limitMessagesTo(10_000);
    Run run = runAndRecord(Simulation.of(PART, TEST));
    assertThat(countEvents("sent")).isPositive().isLessThan(run.serverMessages());
    assertThat(countEvents("invoked")).isEqualTo(run.history().orElseThrow().operations().size());
    assertThat(recording.linesFrom(0)).last().asString().contains("\"whole\":false");
  }

  @Test
  void markupInANodesExceptionCannotInjectAScriptIntoTheReport() {
    String markup = "</script><script>alert(1)</script>";
    runAndRecord(
        Simulation.of(
            TEST,
            unused ->
                (cluster, handlers) -> {
                  throw new IllegalStateException(markup);
                }));
    assertThat(recording.linesFrom(0)).anyMatch(line -> line.contains(markup));
    assertThat(recording.toHtmlReport())
        .contains(": invalid</title>")
        .doesNotContain("<script>alert");
  }

  @Test
  void endEventHasEachAnomalyWithTheFieldsThatTheScriptsRead() {
    // Node n1 crashes while it is partitioned, so the values that only n1 received are lost.
    List<Intervention> faults =
        List.of(Intervention.parse("3 cut n1"), Intervention.parse("6 kill n1"));
    Part inMemory = PART.with(Map.of("glomers.durability", "memory"));
    Run run = runAndRecord(Simulation.of(inMemory, Tests.of("broadcast")).with(faults));
    List<String> lines = recording.linesFrom(0);
    assertThat(run.anomalies()).isNotEmpty();
    for (Anomaly anomaly : run.anomalies()) {
      assertThat(lines.get(lines.size() - 1))
          .contains(
              "{\"kind\":%s,\"words\":%s,\"beyond_maelstrom\":%s}"
                  .formatted(
                      Json.of(anomaly.kind()),
                      Json.of(anomaly.words()),
                      anomaly.beyondMaelstrom()));
    }
  }

  @Test
  void failedRunHasItsOwnDiagramUntilAnotherReplacesIt() {
    runAndRecord(Simulation.of(Tests.of("broadcast", 1, 0, 1, 1), unused -> (cluster, on) -> {}));
    assertThat(recording.diagram().orElseThrow().runTitle()).isEqualTo("3c-broadcast, seed 1");

    SequenceDiagram shrunk =
        new SequenceDiagram("the shrunk run", Explainer.withoutMessages(List.of("too slow")));
    recording.explain(shrunk, /* isOfAnotherRun= */ true);
    assertThat(recording.diagram()).contains(shrunk);
    assertThat(recording.linesFrom(0))
        .last()
        .asString()
        .startsWith("[\"explained\"")
        .contains("\"isOfAnotherRun\":true", "the shrunk run");
  }

  @Test
  void reportOfASweepWithoutAVerdictClaimsNone() {
    Sweep sweep = new Sweep(TestCases.official("3c-broadcast"));
    Run run = Simulation.of(PART, Tests.of("broadcast", 1, 0, 1, 1)).run(1, recording.trace());
    sweep.endWithoutVerdict("this machine is busy");

    assertThat(OutputWriter.finish(recording, sweep, run).toHtmlReport())
        .contains(": no verdict</title>");
  }

  @Test
  void reportCountsTheAnomaliesThatItDoesNotList() {
    // The nodes have no handlers, so each final operation is unanswered. never-ok is one more.
    Run run =
        runAndRecord(Simulation.of(Tests.of("g-set", 12, 0, 1, 1), unused -> (cluster, on) -> {}));
    long unanswered =
        run.history().orElseThrow().operations().stream()
            .filter(operation -> operation.isFinal() && !operation.wasRetried())
            .count();

    assertThat(recording.linesFrom(0))
        .last()
        .asString()
        .contains("\"%d anomalies were found, of which 9 are listed.".formatted(unanswered + 1));
  }

  @Test
  void goalsApplyToOurSolutionButNotToTheUsersProgram() {
    TestSpec ours =
        TestSpec.of("3b-broadcast")
            .properties(
                Map.of("glomers.part.time-limit", "1", "glomers.part.goal.msgs-per-op", "0.001"))
            .build();
    UserProgram program = new UserProgram(Path.of("node"), UserProgram.Kind.FILE, null, List.of());
    Run run = Simulation.of(PART, Tests.of("broadcast", 2, 0, 10, 1)).run(1);

    assertThat(resultOf(ours, run)).contains("misses a goal", "\"0.001\"]");
    assertThat(resultOf(ours.but().program(program).build(), run)).doesNotContain("goal", "0.001");
  }

  /** Returns the event that ends the report of a run. */
  private static String resultOf(TestSpec spec, Run run) {
    TestCase testCase = TestCases.first(spec);
    Recording report = OutputWriter.newRecording(testCase, run.seed());
    List<String> lines = OutputWriter.finish(report, new Sweep(testCase), run).linesFrom(0);
    return lines.get(lines.size() - 1);
  }

  private Run runAndRecord(Simulation simulation) {
    Run run = simulation.run(1, recording.trace());
    recording.finish(run, false, Figures.NONE);
    return run;
  }

  private long countEvents(String name) {
    return recording.linesFrom(0).stream()
        .filter(line -> line.startsWith("[\"" + name + '"'))
        .count();
  }
}
