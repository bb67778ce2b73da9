package dev.glomers.consensus;

import static dev.glomers.consensus.StoredValueUpgradeTest.Version.HANDLER_SETS_NOTE;
import static dev.glomers.consensus.StoredValueUpgradeTest.Version.ORIGINAL;
import static dev.glomers.consensus.StoredValueUpgradeTest.Version.STEP_1;
import static dev.glomers.consensus.StoredValueUpgradeTest.Version.STEP_2;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Adds a component to a stored value in the two steps of {@code engines.md}, which quotes it. */
class StoredValueUpgradeTest {
  private static final int NODES = 3;
  private static final Json KEY = Json.of("account");

  enum Version {
    ORIGINAL,
    /** The handler keeps a note and takes it from the command, but no command has one. */
    STEP_1,
    /** The node also puts a client's note into the command. */
    STEP_2,
    /** A wrong second step, whose handler sets a note that is not in the command. */
    HANDLER_SETS_NOTE
  }

  @JsonTypeName("deposit")
  record OriginalDeposit(long amount) {}

  record OriginalAccount(long balance) {}

  record Deposit(long amount, Optional<String> note) {}

  record Account(long balance, Optional<String> note) {
    Account after(Deposit deposit) {
      return new Account(balance + deposit.amount(), deposit.note().or(() -> note));
    }
  }

  record DepositOk() {}

  record Read() {}

  record ReadOk(Json account) {}

  private final Version[] versions = {ORIGINAL, ORIGINAL, ORIGINAL};
  private final TestCluster<Challenge> cluster = new TestCluster<>(NODES, 1, this::createNode);
  private Account expected = new Account(0, Optional.empty());

  private Challenge createNode(Collaborators collaborators) {
    return (nodes, on) -> {
      Version version = versions[nodes.index()];
      Agreement<Record> raft =
          Configs.consensus(Map.of()).apply(collaborators).start(nodes, on, machineOf(version));
      on.request(Deposit.class, request -> raft.submit(commandFor(request, version)));
      on.request(Read.class, raft::submitFor);
    };
  }

  private static Record commandFor(Deposit request, Version version) {
    return switch (version) {
      case ORIGINAL -> new OriginalDeposit(request.amount());
      case STEP_1, HANDLER_SETS_NOTE -> new Deposit(request.amount(), Optional.empty());
      case STEP_2 -> request;
    };
  }

  private static StateMachine machineOf(Version version) {
    StateMachine machine =
        new StateMachine().on(Read.class, (state, read) -> new ReadOk(stored(state)));
    return switch (version) {
      case ORIGINAL -> machine.on(OriginalDeposit.class, StoredValueUpgradeTest::originalDeposit);
      case STEP_1, STEP_2 -> machine.on(Deposit.class, StoredValueUpgradeTest::deposit);
      case HANDLER_SETS_NOTE ->
          machine.on(
              Deposit.class,
              (state, sent) -> deposit(state, new Deposit(sent.amount(), Optional.of("own"))));
    };
  }

  private static Json stored(Map<Json, Json> state) {
    return state.getOrDefault(KEY, Json.of(new OriginalAccount(0)));
  }

  private static DepositOk originalDeposit(Map<Json, Json> state, OriginalDeposit deposit) {
    long balance = stored(state).as(OriginalAccount.class).balance();
    state.put(KEY, Json.of(new OriginalAccount(balance + deposit.amount())));
    return new DepositOk();
  }

  private static DepositOk deposit(Map<Json, Json> state, Deposit deposit) {
    state.put(KEY, Json.of(stored(state).as(Account.class).after(deposit)));
    return new DepositOk();
  }

  @Test
  void twoStepsAndTheirRollbacksCauseNoErrorAndLoseNoNote() {
    for (Version version : List.of(STEP_1, ORIGINAL, STEP_1, STEP_2, STEP_1, STEP_2)) {
      for (int node = 0; node < NODES; node++) {
        install(node, version);
        for (int leader = 0; leader < NODES; leader++) {
          elect(leader);
          depositAtEachNode();
        }
      }
    }
    assertThat(expected.note()).isPresent();
    assertThat(cluster.logged()).isEmpty();
  }

  @Test
  void handlerThatSetsTheNoteItselfDisagreesEvenWithStepOne() {
    install(0, HANDLER_SETS_NOTE);
    install(1, STEP_1);
    elect(0);
    assertThat(call(1, new Deposit(1, Optional.empty())).error()).isEqualTo(ErrorCode.CRASH.code());
    assertThat(accountAt(1)).isEqualTo(new Account(1, Optional.of("own")));
  }

  @Test
  void rollbackBeyondStepOneLosesTheNote() {
    install(0, STEP_2);
    elect(0);
    assertThat(call(0, new Deposit(1, Optional.of("rent"))).isOk()).isTrue();
    install(0, ORIGINAL);
    assertThat(call(0, new Deposit(1, Optional.empty())).isOk()).isTrue();
    assertThat(accountAt(0)).isEqualTo(new Account(2, Optional.empty()));
  }

  /** A deposit without a note follows each deposit with a note, and must keep the stored note. */
  private void depositAtEachNode() {
    for (int node = 0; node < NODES; node++) {
      Optional<String> newNote = Optional.of("note " + expected.balance());
      for (Optional<String> note : List.of(newNote, Optional.<String>empty())) {
        assertThat(call(node, new Deposit(1, note)).body(DepositOk.class)).isNotNull();
        boolean setsNote = versions[node] == STEP_2 && note.isPresent();
        expected = new Account(expected.balance() + 1, setsNote ? note : expected.note());
        assertThat(accountAt(node)).isEqualTo(expected);
      }
    }
  }

  private void install(int node, Version version) {
    versions[node] = version;
    cluster.node(node).restart();
    cluster.run(Duration.ofSeconds(5));
  }

  /** Pauses each leader for one election, until the given node wins. */
  private void elect(int node) {
    for (int attempt = 0; attempt < 50; attempt++) {
      int leader = findLeader();
      if (leader == node) {
        return;
      }
      cluster.node(leader).pause();
      cluster.run(Duration.ofSeconds(3));
      cluster.node(leader).resume();
      cluster.run(Duration.ofSeconds(1));
    }
    throw new AssertionError("n" + node + " has won no election");
  }

  private int findLeader() {
    int sentBefore = cluster.sent().size();
    cluster.run(Duration.ofMillis(600));
    return cluster.sent().stream()
        .skip(sentBefore)
        .filter(message -> "append_entries".equals(message.type()))
        .map(message -> Integer.parseInt(message.src().substring(1)))
        .findFirst()
        .orElseThrow();
  }

  private Account accountAt(int node) {
    return call(node, new Read()).body(ReadOk.class).account().as(Account.class);
  }

  private TestReply call(int node, Record request) {
    TestReply reply = cluster.request(node, request);
    cluster.run(Duration.ofMillis(500));
    return reply;
  }
}
