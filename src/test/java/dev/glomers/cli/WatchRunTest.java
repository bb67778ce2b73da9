package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.part.FixedTuning;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests how a run's address, the fragment of the visualizer's URL, determines the run's events. */
class WatchRunTest extends WatchServerFixture {
  @Test
  void hostAndPortOptionsAreOmittedFromTheUrlFragment() {
    WatchCommand command = new WatchCommand();
    new CommandLine(command).parseArgs("#part=4", "--host=0.0.0.0", "--port=8080");
    assertThat(command.addressOfArgument()).hasToString("part=4");
  }

  @Test
  void propertyOptionIsNotAParameterOfTheAddress() {
    WatchCommand command = new WatchCommand();
    new CommandLine(command)
        .addMixin("config", new ConfigOptions())
        .parseArgs("#part=4", "-Dglomers.gossip.guard=5ms");
    assertThat(command.addressOfArgument()).hasToString("part=4");
  }

  @Test
  void commandLineOptionsOverrideTheUrlAndInterventionsAccumulate() {
    WatchCommand command = new WatchCommand();
    new CommandLine(command)
        .parseArgs("#part=4&seed=2", "--seed=3", "--do=4 kill n0", "--do=5 start n0");
    assertThat(command.addressOfArgument())
        .hasToString("part=4&seed=3&do=4%20kill%20n0&do=5%20start%20n0");
  }

  @Test
  void sameAddressAlwaysProducesTheSameEvents() {
    String address =
        NO_FAULTS + interventions("3.5 kill n1", "4 start n1", "4.2 cut n0", "4.4 ask n2");
    assertThat(run(address)).isEqualTo(run(address));
  }

  @Test
  void addressOfAnEarlierVersionKeepsTheDurabilityMemory() {
    String restart = NO_FAULTS + interventions("3.5 kill n1", "4 start n1");
    assertThat(run(restart + "&v=2"))
        .isEqualTo(run(restart + "&v=5&glomers.durability=memory"))
        .isNotEqualTo(run(restart + "&v=5"));
  }

  @Test
  void addressOfAnEarlierVersionKeepsItsSimpleOutages() {
    String restart = NO_FAULTS + interventions("2.5 kill n1", "5 start n1");
    assertThat(run(restart + "&v=5"))
        .isEqualTo(run(restart + "&v=6&simple-outages=true"))
        .isNotEqualTo(run(restart + "&v=6"));
  }

  @Test
  void addressOfVersionOneKeepsItsOldLatencyDistribution() {
    String withLatency = NO_FAULTS + "&latency=50&latency-dist=";
    assertThat(run(withLatency + "exponential"))
        .isEqualTo(run(withLatency + "jdk-exponential&v=2"))
        .isNotEqualTo(run(withLatency + "exponential&v=2"));
  }

  @ParameterizedTest
  @CsvSource({
    "part=3x, unknown part: 3x",
    "part=3c&frob=1, --frob",
    "part=3c&glomers.gossip.interval=soon, glomers.gossip.interval",
    "part=all, one part",
    "part=3c&seed=x, --seed",
    "part=3b&node-count=100000, Lower --node-count",
    "part=3c&do=4%20shoot%20n1, shoot n1",
    "part=3c&do=kill%20n1, 2.5 kill n1",
    "part=3c&do=4%20kill%20n5, n5",
    "part=3c&do=4%20ask%20n1%20frob, frob"
  })
  void invalidAddressGets400WithAnExplanation(String address, String expectedMessage) {
    HttpResponse<String> response = get("run?" + address);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(expectedMessage);
  }

  @ParameterizedTest
  @CsvSource({
    "3d, an interval is over",
    "3c, the peer's acknowledgement is overdue",
    "lin-kv, an election began"
  })
  void everyGossipAndRaftMessageRecordsWhyItWasSent(String part, String reason) {
    String address = "part=" + part + "&time-limit=6&rate=10" + FixedTuning.addressParameters(part);
    assertThat(
            eventsOfType(run(address + interventions("4 cut n0")), "sent")
                .map(event -> event.get(7).asText()))
        .contains(reason)
        .doesNotContain("");
  }

  @Test
  void fromParameterOmitsTheEventsBeforeThatTime() {
    List<JsonNode> suffix = run("from=4000000000&" + NO_FAULTS);
    List<JsonNode> all = run(NO_FAULTS);
    assertThat(suffix.subList(1, suffix.size()))
        .isEqualTo(all.stream().skip(1).filter(event -> event.get(1).asLong() >= 4e9).toList());
  }

  @Test
  void nodeStateEventsReportTheRoleAndTheNumberOfValues() {
    List<JsonNode> all = run(NO_FAULTS + FixedTuning.addressParameters("3c"));
    long end = first(all, "phase", "last operations").get(1).asLong();
    List<JsonNode> run = before((end - 1) / 1e9, all);
    JsonNode initialState = first(run, "holds", "n0").get(3);
    assertThat(initialState.get("values").asInt()).isZero();
    assertThat(initialState.get("role").asText()).isEqualTo("mesh node");
    long broadcasts =
        eventsOfType(run, "invoked")
            .filter(event -> event.get(4).asText().startsWith("broadcast"))
            .count();
    assertThat(last(run, "holds", "n0").get(3).get("values").asLong()).isEqualTo(broadcasts);
  }

  @Test
  void eventsReportTheAnomalyAndTheTimeOfItsDetection() {
    List<JsonNode> run =
        run("part=4&nemesis=loss&recovery=0&rate=20" + FixedTuning.addressParameters("4"));
    JsonNode found = first(run, "found");
    assertThat(found.get(2).asText()).isEqualTo("lost-add");
    assertThat(found.get(1).asLong())
        .isEqualTo(first(run, "phase", "last operations").get(1).asLong());
    assertThat(first(run, "end").get(2).asBoolean()).isFalse();
  }
}
