package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Operation;
import org.junit.jupiter.api.Test;

class EndStateTest {
  private final HandmadeHistory history = new HandmadeHistory(3);

  private record NoOp() {}

  @Test
  void killStartsANewIncarnationAndLosesTheStateOfEarlierOperations() {
    Operation beforeKills = history.invoke(0, new NoOp());
    Operation atOtherNode = history.invoke(1, new NoOp());
    history.kill(0);
    Operation betweenKills = history.invoke(0, new NoOp());
    history.kill(0);
    Operation afterKills = history.invoke(0, new NoOp());
    EndState endState = history.endState();
    assertThat(endState.killsAtInvocation(beforeKills)).isZero();
    assertThat(endState.killsAtInvocation(betweenKills)).isEqualTo(1);
    assertThat(endState.killsAtInvocation(afterKills)).isEqualTo(2);
    assertThat(endState.killsAtInvocation(atOtherNode)).isZero();
    assertThat(endState.killsAtCompletion(beforeKills)).as("still in flight").isEqualTo(2);
    assertThat(endState.lostStateAfter(beforeKills)).isTrue();
    assertThat(endState.lostStateAfter(betweenKills)).isTrue();
    assertThat(endState.lostStateAfter(afterKills)).isFalse();
    assertThat(endState.lostStateAfter(atOtherNode)).isFalse();
  }

  @Test
  void operationInvokedAtTheInstantOfAKillBelongsToTheNextIncarnation() {
    history.kill(0);
    history.advanceMillis(-1);
    Operation operation = history.invoke(0, new NoOp());
    assertThat(history.endState().killsAtInvocation(operation)).isEqualTo(1);
  }

  @Test
  void endStateDistinguishesWhetherFaultsEndedForNoNodesSomeNodesOrAllNodes() {
    Operation operation = history.invoke(1, new NoOp());
    assertThat(history.endState().expectsConvergence()).isFalse();
    assertThat(history.endState().isAtCoreNode(operation)).isFalse();
    history.endFaults(1, 2);
    assertThat(history.endState().expectsConvergence()).isTrue();
    assertThat(history.endState().allNodesRecovered()).isFalse();
    assertThat(history.endState().isAtCoreNode(operation)).isTrue();
    history.endFaults(0, 1, 2);
    assertThat(history.endState().allNodesRecovered()).isTrue();
  }
}
