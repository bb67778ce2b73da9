package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the diagrams that the server of {@code glomers watch} sends for a failed run. */
class WatchFailureTest extends WatchServerFixture {
  private static final String FAILING =
      "part=3b&solution=textbook-local-broadcast&node-count=3&time-limit=1&rate=5&recovery=1";

  @Test
  void diagramOfTheWholeRunIsFollowedByThatOfTheShrunkRunWithItsSource() {
    assertThat(diagramsOf(run(FAILING)))
        .satisfiesExactly(
            whole -> {
              assertThat(whole.get("isOfAnotherRun").asBoolean()).isFalse();
              assertThat(svgOf(whole)).contains(">3b-broadcast, seed 1<");
            },
            shrunk -> {
              assertThat(shrunk.get("isOfAnotherRun").asBoolean()).isTrue();
              assertThat(svgOf(shrunk)).contains("shrunk to 2 nodes", "LocalBroadcast.java:");
            });
  }

  @Test
  void runWithAnInterventionIsExplainedAsItIs() {
    List<JsonNode> run = run(FAILING + interventions("3.5 cut n1"));
    assertThat(diagramsOf(run))
        .noneMatch(diagram -> diagram.get("isOfAnotherRun").asBoolean())
        .anyMatch(diagram -> svgOf(diagram).contains("LocalBroadcast.java:"));
  }

  @ParameterizedTest
  @CsvSource({
    "4, after it had received",
    "3.05, and so never received",
    "2.9, and so never received"
  })
  void killOfTheReceiverOfAValueIsNamed(String seconds, String effect) {
    String flooding = "part=3b&solution=textbook&node-count=2&time-limit=2&latency=100&recovery=1";
    List<JsonNode> run = run(flooding + interventions(seconds + " kill n1"));
    assertThat(svgOf(diagramsOf(run).get(0))).contains("n1 was killed at", effect);
  }

  @Test
  void validRunHasNoDiagram() {
    assertThat(diagramsOf(run("part=1&time-limit=1&rate=2"))).isEmpty();
  }

  private static List<JsonNode> diagramsOf(List<JsonNode> run) {
    return eventsOfType(run, "explained").map(event -> event.get(2)).toList();
  }

  private static String svgOf(JsonNode diagram) {
    return diagram.get("svgs").get(0).asText();
  }
}
