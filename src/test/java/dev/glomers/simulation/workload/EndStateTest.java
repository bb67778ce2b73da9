package dev.glomers.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EndStateTest {
  private final HandmadeHistory history = new HandmadeHistory(3);

  private record NoOp() {}

  @Test
  void killStartsANewIncarnationAndLosesTheStateOfEarlierOperations() {
    Operation beforeKills = history.begin(0, new NoOp());
    Operation atOtherNode = history.begin(1, new NoOp());
    history.kill(0);
    Operation betweenKills = history.begin(0, new NoOp());
    history.kill(0);
    Operation afterKills = history.begin(0, new NoOp());
    EndState endState = history.endState();
    assertThat(endState.life(beforeKills)).isZero();
    assertThat(endState.life(betweenKills)).isEqualTo(1);
    assertThat(endState.life(afterKills)).isEqualTo(2);
    assertThat(endState.life(atOtherNode)).isZero();
    assertThat(endState.forgot(beforeKills)).isTrue();
    assertThat(endState.forgot(betweenKills)).isTrue();
    assertThat(endState.forgot(afterKills)).isFalse();
    assertThat(endState.forgot(atOtherNode)).isFalse();
  }

  @Test
  void operationInvokedAtTheInstantOfAKillBelongsToTheNextIncarnation() {
    history.kill(0);
    history.pass(-1);
    Operation operation = history.begin(0, new NoOp());
    assertThat(history.endState().life(operation)).isEqualTo(1);
  }

  @Test
  void endStateDistinguishesWhetherFaultsEndedForNoNodesSomeNodesOrAllNodes() {
    Operation operation = history.begin(1, new NoOp());
    assertThat(history.endState().converged()).isFalse();
    assertThat(history.endState().atCore(operation)).isFalse();
    history.heal(1, 2);
    assertThat(history.endState().converged()).isTrue();
    assertThat(history.endState().isWhole()).isFalse();
    assertThat(history.endState().atCore(operation)).isTrue();
    history.heal(0, 1, 2);
    assertThat(history.endState().isWhole()).isTrue();
  }
}
