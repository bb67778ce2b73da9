package dev.glomers.explanation;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Operation;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the rows of a small run have all its calls and all its faults. */
class SmallRunTest {
  /** These nodes acknowledge each value, and forget it at once. */
  private static final ScriptedBug FORGETS =
      new ScriptedBug(
          "broadcast",
          3,
          request -> request.acknowledge(request.type().equals("read") ? ",'messages':[]" : ""));

  /** These nodes keep their own values even across a kill, but send nothing. */
  private static ScriptedBug silentNodes() {
    Map<String, List<Integer>> valuesByNode = new HashMap<>();
    return new ScriptedBug(
        "broadcast",
        3,
        request -> {
          List<Integer> values =
              valuesByNode.computeIfAbsent(request.nodeId(), id -> new ArrayList<>());
          if (request.type().equals("broadcast")) {
            values.add(request.field("message").asInt());
          }
          request.acknowledge(request.type().equals("read") ? ",'messages':" + values : "");
        });
  }

  /** Returns the test with only seven of its operations, which begin after 3.5 s. */
  private static OfficialTest smallTestOf(ScriptedBug bug) {
    return bug.test()
        .but()
        .with(TestOption.FAULTS, List.of())
        .with(TestOption.OPERATIONS, List.of(5, 6, 7, 8, 9, 10, 11))
        .build();
  }

  private static Explanation explainWith(String... interventions) {
    ScriptedBug bug = silentNodes();
    Simulation simulation =
        bug.simulation(smallTestOf(bug))
            .with(Stream.of(interventions).map(Intervention::parse).toList());
    return ExplainedRun.checked(simulation, 1, Figures.NONE).explanation().orElseThrow();
  }

  private static List<String> rowsOf(Explanation explanation) {
    return explanation.rows().stream().map(Row::text).toList();
  }

  @Test
  void eachOfAFewCallsHasARow() {
    Transcript transcript = new Transcript();
    Run run = FORGETS.simulation(smallTestOf(FORGETS)).run(1, transcript);
    List<Long> requestIds =
        transcript.messages().stream()
            .filter(message -> message.operation().filter(not(Operation::isFinal)).isPresent())
            .map(RecordedMessage::id)
            .toList();

    List<Row> rows = Explainer.explain(run, transcript, Figures.NONE).orElseThrow().rows();

    assertThat(requestIds).hasSize(7);
    assertThat(rows).map(row -> ((Row.Message) row).id()).containsAll(requestIds);
  }

  /** Returns the rows of a run of only final calls, in which two nodes wait for each other. */
  private static List<String> rowsOfDeadlock() {
    ScriptedBug bug =
        new ScriptedBug(
            "broadcast",
            2,
            request -> {
              if (request.type().equals("broadcast")) {
                for (int second = 0; second < 5; second++) {
                  request.after(
                      1000L * second, () -> request.sendToPeers("'type':'copy','message':1"));
                }
              } else {
                request.acknowledge(request.type().equals("read") ? ",'messages':[]" : "");
              }
            });
    OfficialTest test = smallTestOf(bug).but().with(TestOption.OPERATIONS, List.of()).build();
    return rowsOf(
        ExplainedRun.checked(bug.simulation(test), 1, Figures.NONE).explanation().orElseThrow());
  }

  @Test
  void finalRequestToAnotherNodeHasARow() {
    assertThat(rowsOfDeadlock())
        .anyMatch(row -> row.matches("c\\d+ → n0 broadcast.*"))
        .anyMatch(row -> row.matches("c\\d+ → n1 broadcast.*"));
  }

  @Test
  void repeatedMessageHasTwoRows() {
    assertThat(rowsOfDeadlock()).filteredOn(row -> row.startsWith("n0 → n1 copy")).hasSize(2);
  }

  @Test
  void eachFaultHasOneRowForItsStartAndOneForItsEnd() {
    Explanation explanation =
        explainWith(
            "3.1 kill n2",
            "3.1 kill n0",
            "3.1 kill n1",
            "3.2 start n0",
            "3.2 start n1",
            "3.2 start n2",
            "3.3 pause n1",
            "3.4 resume n1");

    assertThat(rowsOf(explanation))
        .containsSubsequence(
            "n0, n1, n2 are killed", "n0, n1, n2 restart", "n1 is paused", "n1 resumes");
  }

  @Test
  void partitionThatHasDroppedNothingHasNoRow() {
    assertThat(explainWith("3.1 cut n0").rows()).allMatch(Row.Message.class::isInstance);
  }

  @Test
  void hintAfterARestartNamesTheLostTopology() {
    Explanation afterRestart =
        explainWith(
            "3.1 kill n0",
            "3.1 kill n1",
            "3.1 kill n2",
            "3.2 start n0",
            "3.2 start n1",
            "3.2 start n2");

    assertThat(afterRestart.hint()).contains("no second topology");
    assertThat(explainWith().hint()).contains("share no memory");
  }
}
