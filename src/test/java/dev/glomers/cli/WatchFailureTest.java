package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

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
