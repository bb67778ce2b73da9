package dev.glomers.output.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.output.store.MessageCounter.Received;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected layouts are those of the files that the real Maelstrom stores. */
class ResultsEdnTest {
  record Generate() {}

  record GenerateOk(int id) {}

  private final MessageCounter counter = new MessageCounter();

  @Test
  void broadcastHasMaelstromsNestingAndLineBreaks() {
    OfficialTest test = Tests.of("broadcast", 5, 20, 5, 1000);
    String numbersHidden =
        resultsOf(test, simulate("3c", test))
            .replaceAll("(?s):stale \\(.*?\\)", ":stale (...)")
            .replaceAll("(?<=[a-z\\d] )\\d+\\.\\d+", "1.5")
            .replaceAll("(?<=[a-z\\d] )\\d+(?=[,}])", "7");
    assertThat(numbersHidden)
        .isEqualTo(
            """
            {:stats {:valid? true,
                     :count 7,
                     :ok-count 7,
                     :fail-count 7,
                     :info-count 7,
                     :by-f {:broadcast {:valid? true,
                                        :count 7,
                                        :ok-count 7,
                                        :fail-count 7,
                                        :info-count 7},
                            :read {:valid? true,
                                   :count 7,
                                   :ok-count 7,
                                   :fail-count 7,
                                   :info-count 7}}},
             :availability {:valid? true, :ok-fraction 1.5},
             :net {:all {:send-count 7,
                         :recv-count 7,
                         :msg-count 7,
                         :msgs-per-op 1.5},
                   :clients {:send-count 7, :recv-count 7, :msg-count 7},
                   :servers {:send-count 7,
                             :recv-count 7,
                             :msg-count 7,
                             :msgs-per-op 1.5},
                   :valid? true},
             :workload {:valid? true,
                        :anomaly-types (),
                        :lost-count 7,
                        :lost (),
                        :stable-count 7,
                        :stale-count 7,
                        :stale (...),
                        :never-read-count 7,
                        :stable-latencies {0 7,
                                           0.5 7,
                                           0.95 7,
                                           0.99 7,
                                           1 7},
                        :attempt-count 7,
                        :never-read ()},
             :valid? true}
            """);
  }

  @Test
  void inconclusiveRunHasMaelstromsUnknownVerdict() {
    OfficialTest test = Tests.of("echo", 1, 5, 2, 0);
    Run stopped = Simulation.of(test, collaborators -> new Echo()).until(4_000_000_000L).run(1);
    assertThat(resultsOf(test, stopped)).endsWith(" :valid? :unknown}\n");
  }

  @Test
  void lostElementsMakeTheWorkloadAndTheRunInvalid() {
    // Node n1 crashes while it is partitioned, so the values that only n1 received are lost.
    OfficialTest test = Tests.of("broadcast");
    Run run =
        Simulation.of(
                Parts.find().get("3c-broadcast").with(Map.of("glomers.durability", "memory")), test)
            .with(List.of(Intervention.parse("3 cut n1"), Intervention.parse("6 kill n1")))
            .run(1, counter);
    assertThat(Tests.anomalyKinds(run)).contains("lost");
    assertThat(resultsOf(test, run))
        .contains(":workload {:valid? false,", ":anomaly-types (:lost")
        .contains(":lost-count " + run.figures().get("lost") + ",")
        .contains(":stable-count " + run.figures().get("stable") + ",")
        .endsWith("\n :valid? false}\n");
  }

  @Test
  void valuesThatWereNotMeasuredAreLeftOut() {
    OfficialTest test = Tests.of("broadcast");
    Challenge failingToStart =
        (cluster, on) -> {
          throw new IllegalStateException("broken");
        };
    Run run = Simulation.of(test, unused -> failingToStart).run(1, counter);
    assertThat(resultsOf(test, run))
        .doesNotContain(":stable-latencies")
        .doesNotContain(":lost-count")
        .endsWith("\n :valid? false}\n");
  }

  @Test
  void operationsThatNeverSucceedMakeTheStatisticsAndTheAvailabilityInvalid() {
    OfficialTest test = Tests.totallyAvailable(Tests.of("unique-ids", 1, 10, 1, 0));
    Challenge refusing =
        (cluster, on) ->
            on.request(
                Generate.class,
                request -> {
                  throw new RpcException(ErrorCode.ABORT, "no");
                });
    Run run = Simulation.of(test, unused -> refusing).run(1, counter);
    assertThat(resultsOf(test, run))
        .startsWith("{:stats {:valid? false,")
        .contains(":ok-count 0,", ":fail-count " + run.operations() + ",")
        .contains(":availability {:valid? false, :ok-fraction 0.0},");
  }

  @Test
  void anIdThatIsRepeatedManyTimesCountsOnce() {
    OfficialTest test = Tests.of("unique-ids", 1, 10, 1, 0);
    Challenge constant = (cluster, on) -> on.request(Generate.class, request -> new GenerateOk(1));
    Run run = Simulation.of(test, unused -> constant).run(1, counter);
    assertThat(resultsOf(test, run))
        .contains(":acknowledged-count " + run.operations() + ",", ":duplicated-count 1}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "4  # g-counter # :final-reads \\((\\d+) \\1\\)",
        "5c # kafka     # :worst-realtime-lag \\{:lag \\d\\.\\d+}",
        "5c # kafka     # (?s)^\\{:stats \\{:valid\\? true,.*:crash \\{:valid\\? false",
      })
  void otherWorkloadsHaveTheirOwnKeys(String part, String workload, String pattern) {
    OfficialTest test = Tests.of(workload, 2, 50, 5, 0);
    assertThat(resultsOf(test, simulate(part, test))).containsPattern(pattern);
  }

  @Test
  void messagesThatAPartitionDropsAreSentButNotReceived() {
    Run run = simulate("3c", Tests.of("broadcast", 5, 20, 20, 0, "partition"));
    Received received = counter.received(run);
    assertThat(run.serverMessages() - received.betweenServers())
        .isPositive()
        .isEqualTo(run.effects().get("partition: dropped"));
    // The probes after the final reads are neither counted as sent nor as received.
    assertThat(received.all() - received.betweenServers())
        .isEqualTo(run.messages() - run.serverMessages());
  }

  @Test
  void duplicatedMessagesDoNotDisplaceTheLastMessagesFromTheCount() {
    Run run = simulate("3c", Tests.of("broadcast", 5, 20, 20, 0, "duplication"));
    Received received = counter.received(run);
    assertThat(received.betweenServers()).isGreaterThan(run.serverMessages());
    assertThat(received.all() - received.betweenServers())
        .isEqualTo(run.messages() - run.serverMessages());
  }

  private Run simulate(String part, OfficialTest test) {
    return Simulation.of(Parts.find().matching(part).get(0), test).run(1, counter);
  }

  private String resultsOf(OfficialTest test, Run run) {
    return ResultsEdn.of(test, run, counter.received(run));
  }
}
