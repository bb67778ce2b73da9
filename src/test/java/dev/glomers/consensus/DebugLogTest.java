package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.part.CurrentPart;
import dev.glomers.part.Parts;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests what the Raft engine logs at the level DEBUG. */
@Isolated("changes the root logger")
class DebugLogTest {
  @Test
  void nodesLogTheirLeaderTheirSnapshotsAndARecovery() {
    Map<String, String> debug = Map.of("quarkus.log.level", "DEBUG");

    List<String> log =
        CurrentPart.callWith(Parts.find().get("1-echo").with(debug), DebugLogTest::addAndRestart);

    assertThat(log)
        .anyMatch(line -> line.matches("n0: .*DEBUG .* became the leader in term 1"))
        .anyMatch(line -> line.matches("n1: .* follows the leader n0 in term 1"))
        .anyMatch(line -> line.matches("n1: .* took a snapshot at log index .*"))
        .anyMatch(line -> line.matches("n2: .* installed a snapshot .*"));
    assertThat(log).filteredOn(line -> line.contains("recovered term 1")).hasSize(1);
  }

  private static List<String> addAndRestart() {
    TestCluster<RaftCounter> cluster =
        new TestCluster<>(
            3, Configs.consensus(Map.of("snapshot-bytes", "0")).andThen(RaftCounter::new));
    cluster.run(Duration.ofSeconds(1));
    cluster.node(2).kill();
    for (int i = 0; i < 20; i++) {
      cluster.request(0, new RaftCounter.Add(1));
      cluster.run(Duration.ofMillis(500));
    }
    cluster.node(2).start();
    cluster.run(Duration.ofSeconds(1));
    return cluster.logged();
  }
}
