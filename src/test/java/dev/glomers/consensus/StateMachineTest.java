package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests a lock whose two commands have the same components. */
class StateMachineTest {
  /** The machine that a node gets when it starts. */
  private StateMachine machine =
      new StateMachine().on(Acquire.class, Lock::acquire).on(Release.class, Lock::release);

  private final TestCluster<Lock> cluster =
      new TestCluster<>(3, Configs.consensus(Map.of()).andThen(raft -> new Lock(raft, machine)));

  private record Acquire(String lock) {}

  private record AcquireOk() {}

  private record Release(String lock) {}

  private record ReleaseOk(boolean wasHeld) {}

  private record Steal(String lock) {}

  /** This record has the same message type as {@link Release}. */
  private record ReleaseBody(String lock) {}

  private static final class Lock implements Challenge {
    private final Consensus consensus;
    private final StateMachine machine;
    private Agreement<Record> raft;

    Lock(Consensus consensus, StateMachine machine) {
      this.consensus = consensus;
      this.machine = machine;
    }

    @Override
    public void start(Cluster members, Handlers on) {
      raft = consensus.start(members, on, machine);
      on.request(Acquire.class, raft::submitFor);
      on.request(Release.class, release -> raft.submit(release));
    }

    private static AcquireOk acquire(Map<Json, Json> held, Acquire command) {
      if (held.putIfAbsent(Json.of(command.lock()), Json.of(true)) != null) {
        throw new RpcException(ErrorCode.PRECONDITION_FAILED, "the lock is held");
      }
      return new AcquireOk();
    }

    private static ReleaseOk release(Map<Json, Json> held, Release command) {
      return new ReleaseOk(held.remove(Json.of(command.lock())) != null);
    }
  }

  private TestReply call(int node, String body) {
    TestReply reply = cluster.request(node, body);
    cluster.run(Duration.ofSeconds(5));
    return reply;
  }

  private void restartAllNodes() {
    for (int node = 0; node < 3; node++) {
      cluster.node(node).restart();
    }
  }

  @Test
  void eachCommandReachesItsOwnHandlerAlsoAfterARestart() {
    String acquire = "{'type':'acquire','lock':'a'}";
    assertThat(call(0, acquire).body(AcquireOk.class)).isEqualTo(new AcquireOk());
    assertThat(call(1, acquire).error()).isEqualTo(ErrorCode.PRECONDITION_FAILED.code());
    assertThat(call(2, "{'type':'release','lock':'a'}").body(ReleaseOk.class).wasHeld()).isTrue();

    restartAllNodes();

    assertThat(call(1, acquire).body(AcquireOk.class)).isEqualTo(new AcquireOk());
    assertThat(cluster.logged()).isEmpty();
  }

  @Test
  void journalWithACommandThatHasLostItsHandlerIsRefusedAndKept() {
    assertThat(call(0, "{'type':'acquire','lock':'a'}").isOk()).isTrue();
    StateMachine complete = machine;

    machine = new StateMachine().on(Release.class, Lock::release);
    restartAllNodes();
    CompletableFuture<Record> refused =
        cluster.node(0).challenge().raft.submit(new Release("a")).toCompletableFuture();
    cluster.run(Duration.ofSeconds(5));
    assertThatThrownBy(() -> refused.getNow(null))
        .hasMessageContainingAll("the command acquire", "no handler");

    machine = complete;
    restartAllNodes();
    assertThat(call(0, "{'type':'release','lock':'a'}").body(ReleaseOk.class).wasHeld()).isTrue();
  }

  @Test
  void commandWithoutAHandlerIsRefusedByName() {
    Agreement<Record> raft = cluster.node(0).challenge().raft;
    assertThatThrownBy(() -> raft.submit(new Steal("a")))
        .hasMessageContainingAll("steal", "StateMachine.on");
  }

  @Test
  void twoCommandsCannotShareAType() {
    assertThatThrownBy(() -> machine.on(ReleaseBody.class, (state, command) -> new AcquireOk()))
        .hasMessage("the command release already has a handler");
  }
}
