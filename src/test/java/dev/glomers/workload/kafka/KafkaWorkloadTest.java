package dev.glomers.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Operation;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.workload.BrokenNodes;
import dev.glomers.workload.Runs;
import dev.glomers.workload.When;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.junit.jupiter.api.Test;

/** Runs the Kafka workload on simulated nodes. {@link KafkaBugs} has many more broken nodes. */
class KafkaWorkloadTest {
  @Test
  void correctSingleLeaderLogPasses() {
    assertThat(run(CentralLog::new).anomalies()).isEmpty();
  }

  @Test
  void halfOfOperationsAreSendsAndEachKeyGets16Messages() {
    Run run = Runs.run("kafka", 1, 300, CentralLog::new);
    // Half of the 3,000 operations are sends. A key is retired after 16 messages, and ten keys
    // are still active at the end.
    assertThat(Runs.figure(run, "sends")).isBetween(1350L, 1600L);
    assertThat(Runs.figure(run, "keys")).isBetween(85L, 115L);
    assertThat(Runs.figure(run, "largest-offset")).isEqualTo(15);
  }

  @Test
  void slowNetworkDoesNotExcuseANodeWhosePollsAreAlwaysEmpty() {
    NodeFactory emptyAtN1 =
        BrokenNodes.alteringReplies(
            CentralLog::new,
            CentralLog.PollOk.class,
            When.atNodes("n1"),
            reply -> new CentralLog.PollOk(Map.of()));
    Run run = Simulation.of(Tests.of("kafka", 2, 10, 5, 1000), emptyAtN1).run(1);
    assertThat(Tests.anomalyKinds(run)).contains("unreached");
  }

  @Test
  void logWithGapsBetweenOffsetsPasses() {
    NodeFactory sparse =
        collaborators ->
            new CentralLog(collaborators) {
              @Override
              long nextOffset(NavigableMap<Long, Integer> log) {
                return 10 * super.nextOffset(log);
              }
            };
    assertThat(run(sparse).anomalies()).isEmpty();
  }

  @Test
  void logThatReturnsAtMostTwoMessagesPerPollPasses() {
    NodeFactory paginating =
        collaborators ->
            new CentralLog(collaborators) {
              @Override
              List<Entry> read(String key, long from) {
                return super.read(key, from).stream().limit(2).toList();
              }
            };
    assertThat(run(paginating).anomalies()).isEmpty();
  }

  @Test
  void logThatDelaysNewMessagesPassesAndItsLagIsMeasured() {
    Run run = run(collaborators -> new DelayedLog(collaborators, Duration.ofMillis(700)));
    assertThat(run.anomalies()).isEmpty();
    assertThat(Runs.figure(run, "worst-lag-ms")).isBetween(600L, 900L);
  }

  @Test
  void singleNodeLogHasNoLag() {
    Run run = Runs.run("kafka", 1, 300, CentralLog::new);
    assertThat(Runs.figure(run, "worst-lag-ms")).isZero();
  }

  @Test
  void sendThatFailsIndefinitelyMayBeStoredOrDropped() {
    NodeFactory failing =
        collaborators ->
            new CentralLog(collaborators) {
              @Override
              long append(String key, int message) {
                if (message == 15) {
                  throw new IllegalStateException("failed before the append");
                }
                long offset = super.append(key, message);
                if (message == 16) {
                  throw new IllegalStateException("failed after the append");
                }
                return offset;
              }
            };
    assertThat(run(failing).anomalies()).isEmpty();
  }

  @Test
  void messageAppendedTwiceIsReportedWithItsSendAndAPoll() {
    Run run =
        run(
            collaborators ->
                new CentralLog(collaborators) {
                  @Override
                  long append(String key, int message) {
                    if (message == 3) {
                      super.append(key, message);
                    }
                    return super.append(key, message);
                  }
                });
    assertThat(run.anomalies().get(0).kind()).isEqualTo("duplicate");
    assertThat(run.anomalies().get(0).evidence())
        .isInstanceOfSatisfying(
            KafkaEvidence.Duplicate.class,
            duplicate -> {
              assertThat(duplicate.first())
                  .isEqualTo(
                      Observation.acknowledged(new LogEntry(3, 3), duplicate.first().send()));
              assertThat(duplicate.second().entry()).isEqualTo(new LogEntry(2, 3));
              assertThat(duplicate.operations())
                  .map(Operation::name)
                  .containsExactly("poll", "send");
            });
  }

  private static Run run(NodeFactory nodes) {
    return Runs.run("kafka", 2, 300, nodes);
  }
}
