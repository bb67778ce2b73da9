package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
  void commandThatDoesNotReadBackIsRefusedAndStopsNoNode() {
    Agreement<Record> raft = cluster.node(0).challenge().raft;
    machine.on(Steal.class, (state, command) -> new AcquireOk());

    assertThatThrownBy(() -> raft.submit(new Steal(null)))
        .isInstanceOfSatisfying(
            RpcException.class, refusal -> assertThat(refusal.definite()).isTrue())
        .hasMessageContainingAll("steal", "lock");
    assertThat(call(1, "{'type':'acquire','lock':'a'}").isOk()).isTrue();
  }

  private record Lease(String lock, Optional<Object> holder) {}

  @JsonTypeName("acquire")
  record AcquireWithLease(String lock, Optional<Long> lease) {}

  @Test
  void leaderRefusesACommandWithAComponentThatItDoesNotKnow() {
    cluster.run(Duration.ofSeconds(5));
    machine = new StateMachine().on(AcquireWithLease.class, (state, command) -> new AcquireOk());
    cluster.node(1).restart();
    cluster.run(Duration.ofSeconds(5));

    CompletableFuture<Record> result =
        cluster
            .node(1)
            .challenge()
            .raft
            .submit(new AcquireWithLease("a", Optional.of(5L)))
            .toCompletableFuture();
    cluster.run(Duration.ofSeconds(5));

    assertThatThrownBy(() -> result.getNow(null))
        .cause()
        .hasMessageContaining("lacks the field \"lease\"")
        .isInstanceOfSatisfying(
            RpcException.class, refusal -> assertThat(refusal.definite()).isTrue());
    assertThat(call(2, "{'type':'acquire','lock':'a'}").isOk()).isTrue();
  }

  @Test
  void nullThatReadsBackAsAnAbsentComponentIsNoLoss() {
    machine.on(Lease.class, (state, command) -> new AcquireOk());
    CompletionStage<Record> result =
        cluster.node(0).challenge().raft.submit(new Lease("a", Optional.of(Json.NULL)));
    cluster.run(Duration.ofSeconds(5));

    assertThat(result).isCompletedWithValue(new AcquireOk());
  }

  @Test
  void exceptionOfAHandlerFailsOnlyItsCommand() {
    machine.on(
        Steal.class,
        (state, command) -> {
          throw new IllegalStateException("a bug");
        });
    CompletableFuture<Record> result =
        cluster.node(0).challenge().raft.submit(new Steal("a")).toCompletableFuture();
    cluster.run(Duration.ofSeconds(5));
    restartAllNodes();

    assertThatThrownBy(() -> result.getNow(null)).hasMessageContaining("a bug");
    assertThat(call(1, "{'type':'acquire','lock':'a'}").isOk()).isTrue();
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
