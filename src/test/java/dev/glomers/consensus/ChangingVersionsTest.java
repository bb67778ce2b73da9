package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.glomers.Suite;
import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restarts the nodes of a bank with random versions of its bean, under partitions, kills and
 * snapshots. Each transfer stores a receipt under its ID, which shows whether and how it happened.
 */
class ChangingVersionsTest {
  private static final Json PAYER = Json.of("payer");
  private static final Json PAYEE = Json.of("payee");

  record Transfer(int id, int amount) {}

  /** A later version of the command, which the other versions cannot read whole. */
  @JsonTypeName("transfer")
  record TransferWithNote(int id, int amount, Optional<String> note) {}

  /** A command that only some versions have. */
  record Gift(int id, int amount) {}

  record Receipt(int paid) {}

  record Dump() {}

  record DumpOk(String state) {}

  /**
   * One version of the bean.
   *
   * @param limit a larger amount is refused, after the payer has been charged
   * @param unluckyAmount this amount hits a bug, after the payer has been charged
   */
  private record Version(
      int fee, int limit, int unluckyAmount, boolean hasNotes, boolean hasGifts) {
    static Version draw(SplittableRandom random) {
      return new Version(
          random.nextInt(4) / 3,
          6 + random.nextInt(4),
          random.nextInt(10),
          random.nextBoolean(),
          random.nextBoolean());
    }

    StateMachine machine() {
      StateMachine machine =
          new StateMachine().on(Dump.class, (state, dump) -> new DumpOk(state.toString()));
      if (hasGifts) {
        machine.on(Gift.class, (state, gift) -> pay(state, gift.id(), gift.amount()));
      }
      return hasNotes
          ? machine.on(
              TransferWithNote.class, (state, sent) -> pay(state, sent.id(), sent.amount()))
          : machine.on(Transfer.class, (state, sent) -> pay(state, sent.id(), sent.amount()));
    }

    Record commandFor(Transfer request) {
      if (hasGifts && request.id() % 5 == 0) {
        return new Gift(request.id(), request.amount());
      }
      Optional<String> note = request.id() % 3 == 0 ? Optional.of("thanks") : Optional.empty();
      return hasNotes ? new TransferWithNote(request.id(), request.amount(), note) : request;
    }

    private Receipt pay(Map<Json, Json> state, int id, int amount) {
      int paid = amount + fee;
      state.put(PAYER, Json.of(balance(state, PAYER) - paid));
      state.put(Json.of(id), Json.of(paid));
      if (amount > limit) {
        throw new RpcException(ErrorCode.PRECONDITION_FAILED, "above the limit");
      } else if (amount == unluckyAmount) {
        throw new IllegalStateException("a planted bug");
      }
      state.put(PAYEE, Json.of(balance(state, PAYEE) + paid));
      return new Receipt(paid);
    }
  }

  private static int balance(Map<Json, Json> state, Json account) {
    return state.getOrDefault(account, Json.of(0)).as(Integer.class);
  }

  private final Map<String, Agreement<Record>> replicas = new LinkedHashMap<>();

  static IntStream seeds() {
    return IntStream.range(0, Suite.choose(10, 200, 2000));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicasStayEqualAndNoReplyIsFalse(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int nodes = seed % 4 == 0 ? 5 : 3;
    Map<String, String> settings =
        Map.of(
            "durability",
            random.nextBoolean() ? "disk" : "temporary",
            "interval",
            random.nextInt(3) * 25 + "ms",
            "snapshot-bytes",
            String.valueOf(random.nextInt(3) * 2000));
    TestCluster<Challenge> cluster =
        new TestCluster<>(nodes, seed, node -> bank(node, settings, Version.draw(random)));
    cluster.disturb(Duration.ofMillis(1 + random.nextInt(20)), 0.02, 0.05);

    List<TestReply> replies = new ArrayList<>();
    for (int step = 0; step < 300; step++) {
      int node = random.nextInt(nodes);
      switch (random.nextInt(50)) {
        case 0 -> cluster.cut(node, (node + 1 + random.nextInt(nodes - 1)) % nodes);
        case 1 -> cluster.heal();
        case 2 -> cluster.node(node).kill();
        case 3, 4, 5 -> cluster.node(node).restart();
        default ->
            replies.add(cluster.request(node, new Transfer(replies.size(), random.nextInt(10))));
      }
      cluster.run(Duration.ofMillis(random.nextInt(200)));
    }
    cluster.calm();
    IntStream.range(0, nodes).forEach(node -> cluster.node(node).restart());
    cluster.run(Duration.ofSeconds(10));

    Map<Json, Json> state = replicas.get("n0").copyOfState();
    for (int node = 0; node < nodes; node++) {
      TestReply dump = cluster.request(node, new Dump());
      cluster.run(Duration.ofSeconds(1));
      assertThat(dump.body(DumpOk.class).state()).isEqualTo(state.toString());
    }
    assertRepliesMatch(replies, state);
  }

  private Challenge bank(Collaborators node, Map<String, String> settings, Version version) {
    return (nodes, on) -> {
      Agreement<Record> raft =
          Configs.consensus(settings).apply(node).start(nodes, on, version.machine());
      replicas.put(nodes.self(), raft);
      on.request(Transfer.class, request -> raft.submit(version.commandFor(request)));
      on.request(Dump.class, raft::submitFor);
    };
  }

  private static void assertRepliesMatch(List<TestReply> replies, Map<Json, Json> state) {
    int total = 0;
    for (int id = 0; id < replies.size(); id++) {
      TestReply reply = replies.get(id);
      Json receipt = state.get(Json.of(id));
      total += balance(state, Json.of(id));
      if (reply.arrived() && reply.isOk()) {
        assertThat(receipt).isEqualTo(Json.of(reply.body(Receipt.class).paid()));
      } else if (reply.arrived() && ErrorCode.of(reply.error()).orElseThrow().definite()) {
        assertThat(receipt).as("the receipt of a transfer with error %d", reply.error()).isNull();
      }
    }
    assertThat(total).isPositive();
    assertThat(balance(state, PAYER)).isEqualTo(-total);
    assertThat(balance(state, PAYEE)).isEqualTo(total);
  }
}
