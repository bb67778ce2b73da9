package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.history.SkippedCheck;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests interventions: the faults and requests that a user injects into a run in the visualizer.
 */
class WatchInterventionTest extends WatchServerFixture {
  @Test
  void interventionDoesNotChangeEarlierEvents() {
    String address = NO_FAULTS + "&v=6";
    assertThat(before(4.5, run(address + interventions("4.5 pause n3"))))
        .isEqualTo(before(4.5, run(address)))
        .isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "4 kill n1, killed, n1",
    "4 pause n2, paused, n2",
    "4 cut n3 n0, fault, cut n0 n3",
    "4 cut n3, fault, cut n3"
  })
  void injectedFaultStartsAtItsTimeAndLastsUntilTheRecoveryPhase(
      String intervention, String startEvent, String subject) {
    List<JsonNode> run = run(NO_FAULTS + interventions(intervention));
    JsonNode start = first(run, startEvent, subject);
    // An intervention takes effect one nanosecond late, after all other events of its time.
    assertThat(start.get(1).asLong()).isEqualTo(4_000_000_001L);
    String endEvent =
        switch (startEvent) {
          case "killed" -> "started";
          case "paused" -> "resumed";
          default -> "ended";
        };
    assertThat(last(run, endEvent, subject).get(1))
        .isEqualTo(first(run, "phase", "recovery").get(1));
  }

  @Test
  void laterInterventionsRestartAKilledNodeAndHealAPartition() {
    List<JsonNode> run =
        run(
            NO_FAULTS
                + interventions("3.5 kill n1", "4 start n1", "4.1 cut n0 n2", "4.5 mend n2 n0"));
    assertThat(last(run, "started", "n1").get(1).asLong()).isEqualTo(4_000_000_001L);
    assertThat(last(run, "ended", "cut n0 n2").get(1).asLong()).isEqualTo(4_500_000_001L);
    assertThat(eventsOfType(run, "dropped").map(event -> event.get(3).asText()))
        .containsOnly("dead", "cut n0 n2");
  }

  @Test
  void repeatedInterventionIsReportedOnlyIfItHasAnEffect() {
    List<String> effectiveOnce =
        List.of("kill n1", "start n1", "pause n2", "resume n2", "cut n0 n3", "mend n3 n0");
    List<String> effectiveTwice = List.of("lose n0 n1", "lose n0 n1", "ask n4", "ask n4");
    String[] clicks =
        Stream.concat(
                effectiveOnce.stream().flatMap(click -> Stream.of(click, click)),
                effectiveTwice.stream())
            .map(click -> "4 " + click)
            .toArray(String[]::new);

    List<JsonNode> run = run(NO_FAULTS + interventions(clicks));

    assertThat(eventsOfType(run, "hand").map(event -> event.get(2).asText()))
        .containsExactlyElementsOf(
            Stream.concat(effectiveOnce.stream(), effectiveTwice.stream()).toList());
  }

  @Test
  void loseInterventionDropsExactlyOneMessageOnTheLink() {
    List<JsonNode> run = run(NO_FAULTS + interventions("3 lose n0 n1"));
    List<JsonNode> lost = eventsOfType(run, "dropped").toList();
    assertThat(lost).hasSize(1);
    String id = lost.get(0).get(2).asText();
    assertThat(eventsOfType(run, "sent").filter(event -> event.get(2).asText().equals(id)))
        .singleElement()
        .satisfies(event -> assertThat(event.get(3).asText()).isEqualTo("n0"))
        .satisfies(event -> assertThat(event.get(4).asText()).isEqualTo("n1"));
  }

  @Test
  void loseInterventionDropsAMessageThatIsAlreadyInFlight() {
    String withLatency = NO_FAULTS + "&latency=400";
    JsonNode sent = eventsOfType(run(withLatency), "sent").findFirst().orElseThrow();
    String loseInFlight =
        "%.1f lose %s %s"
            .formatted(
                sent.get(1).asLong() / 1e9 + 0.2, sent.get(3).asText(), sent.get(4).asText());
    assertThat(eventsOfType(run(withLatency + interventions(loseInFlight)), "dropped"))
        .singleElement()
        .satisfies(event -> assertThat(event.get(2)).isEqualTo(sent.get(2)))
        .satisfies(event -> assertThat(event.get(3).asText()).isEqualTo("by hand"));
  }

  @Test
  void injectedWorkloadOperationIsCheckedLikeAnyOtherOperation() {
    List<JsonNode> run = run(NO_FAULTS + interventions("4 ask n2"));
    assertThat(
            eventsOfType(run, "invoked").filter(event -> event.get(1).asLong() == 4_000_000_001L))
        .singleElement()
        .satisfies(event -> assertThat(event.get(3).asText()).isEqualTo("n2"));
    assertThat(first(run, "end").get(2).asBoolean()).isTrue();
    assertThat(first(run, "end").get(3)).isEmpty();
  }

  @Test
  void injectedRawRequestSkipsTheHistoryCheckInsteadOfCausingAnAnomaly() {
    String markup = "</script><b onclick='alert(1)'>";
    List<JsonNode> run =
        run(
            NO_FAULTS
                + interventions(
                    "4 ask n2 {\"type\":\"broadcast\",\"message\":\"" + markup + "\"}"));
    JsonNode completion =
        eventsOfType(run, "completed")
            .filter(event -> event.get(2).asText().startsWith("hand"))
            .findFirst()
            .orElseThrow();
    assertThat(completion.get(4).asText()).startsWith("ok, {\"type\":\"broadcast_ok\"");
    assertThat(eventsOfType(run, "sent").map(event -> event.get(6).asText()))
        .anyMatch(body -> body.contains(markup));
    assertThat(first(run, "end").get(2).asBoolean()).isTrue();
    assertThat(first(run, "end").get(3).toString())
        .contains(SkippedCheck.Simple.MANUAL_REQUESTS.description());
  }
}
