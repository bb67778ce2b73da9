package dev.glomers.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RumorTest {
  @ParameterizedTest
  @ValueSource(strings = {"partition", "loss"})
  void broadcastHasNoAnomaliesAlthoughAFaultDropsMessages(String fault) {
    OfficialTest test =
        OfficialTest.of("broadcast")
            .timeLimit(20)
            .nemesis(List.of(fault))
            .nemesisInterval(2)
            .build();
    Run run = Simulation.of(test, with -> new Rumor(with.bus(), with.scheduler())).run(1);
    assertThat(run.effects()).containsKey(fault + ": dropped");
    assertThat(run.anomalies()).isEmpty();
  }

  @Test
  void valueBroadcastDuringAPartitionArrivesAfterThePartitionHeals() {
    var cluster = new TestCluster<>(2, with -> new Rumor(with.bus(), with.scheduler()));
    cluster.cut(0, 1);
    cluster.request(0, new Rumor.Broadcast(7));
    cluster.run(Duration.ofSeconds(10));
    assertThat(read(cluster, 1)).isEmpty();
    cluster.heal();
    cluster.run(Duration.ofSeconds(10));
    assertThat(read(cluster, 1)).containsExactly(7L);
  }

  private static List<Long> read(TestCluster<Rumor> cluster, int node) {
    return cluster.request(node, new Rumor.Read()).body(Rumor.ReadOk.class).messages();
  }
}
