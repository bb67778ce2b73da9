package dev.glomers.challenge.guarantee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the checks fail for nodes that run with weaker settings than they claim. */
class ScenarioCheckTest {
  @ParameterizedTest
  @CsvSource({
    "BROADCAST, DISK,      STORED,     MEMORY,    STORED,    reply-before-persistence",
    "TXN,       TEMPORARY, RECEIVED,   MEMORY,    RECEIVED,  reply-before-persistence",
    "COUNTER,   SEQ_KV,    STORED,     SEQ_KV,    RECEIVED,  reply-before-persistence",
    "KAFKA,     LIN_KV,    RECEIVED,   MEMORY,    RECEIVED,  never-stored",
    "G_SET,     MEMORY,    REPLICATED, MEMORY,    STORED,    reply-before-replication",
    "G_SET,     TEMPORARY, REPLICATED, TEMPORARY, STORED,    reply-before-replication",
    "KAFKA,     DISK,      REACHABLE,  DISK,      STORED,    reply-before-replication",
    "TXN,       MEMORY,    ALL,        MEMORY,    REACHABLE, reply-before-replication"
  })
  void reportsWeakerSettings(
      GossipChallenge challenge,
      Durability claimedDurability,
      Acknowledge claimedLevel,
      Durability durability,
      Acknowledge level,
      String violation) {
    OfficialTest test =
        OfficialTest.of(challenge.workload)
            .nodeCount(3)
            .timeLimit(2)
            .rate(20)
            .latency(50)
            .latencyDist("exponential")
            .build();
    Scenario claimed =
        new Scenario(
            1,
            challenge,
            settings(claimedDurability, claimedLevel),
            Failure.NO_CRASH,
            test,
            /* sendsDuplicates= */ false);

    assertThat(
            ScenarioCheck.violationsOf(
                claimed, node -> challenge.create(node, settings(durability, level))))
        .containsKey(violation);
  }

  private static Settings settings(Durability durability, Acknowledge level) {
    Duration delay = Duration.ofMillis(100);
    return new Settings(durability, level, Topology.STAR, delay, delay, delay, delay, 512);
  }
}
