package dev.glomers.session.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.fault.FaultEffects;
import org.junit.jupiter.api.Test;

class InjectedFaultsTest {
  private static final String KILL =
      """
      :kill\t:majority
      :kill\t{"n1" :killed, "n2" :killed}
      :start\t:all
      :start\t{"n0" :already-running, "n1" :started, "n2" :started}
      """;
  private static final String PAUSE =
      """
      :pause\t:all
      :pause\t{"n0" :not-running, "n2" :paused}
      :resume\t{"n2" :resumed}
      """;
  private static final String PARTITION =
      """
      :start-partition\t:majority
      :start-partition\t[:isolated {"n1" #{"n2" "n0"}, "n2" #{"n1"}, "n0" #{"n1"}}]
      :stop-partition\t:network-healed
      """;

  private static FaultEffects effects(String operations, long sentCount, long receivedCount) {
    InjectedFaults faults = new InjectedFaults();
    operations.lines().forEach(line -> faults.add("INFO jepsen.util :nemesis\t:info\t" + line));
    return faults.effects(sentCount, receivedCount);
  }

  @Test
  void onlyFaultIsTheCauseOfTheDroppedMessages() {
    assertThat(effects(KILL, 10, 3)).hasToString("kill 1: dropped 7, killed 2");
    assertThat(effects(PARTITION, 10, 3)).hasToString("partition 1: dropped 7");
  }

  @Test
  void pauseHasAnEffectWithoutDroppingAMessage() {
    assertThat(effects(PAUSE, 10, 10)).hasToString("pause 1: paused 1");
  }

  @Test
  void severalFaultsShareTheDroppedMessages() {
    assertThat(effects(KILL + PAUSE + PARTITION, 10, 3))
        .hasToString(
            "kill 1: killed 2; partition 1: cut links 4; pause 1: paused 1; together: dropped 7");
  }

  @Test
  void partitionMustDropAMessageUnlessTheNodesSendNone() {
    assertThat(effects(PARTITION, 10, 10).provesNothing()).isTrue();
    assertThat(effects(PARTITION, 0, 0).provesNothing()).isFalse();
  }

  @Test
  void faultThatChoseNoNodeProvesNothingEvenIfTheTestEndedWithMessagesInFlight() {
    assertThat(effects(":kill\t{}", 10, 9).provesNothing()).isTrue();
    assertThat(effects(":start-partition\t[:isolated {}]", 0, 0).provesNothing()).isTrue();
  }
}
