package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a command's reply, effect and log when its handler fails, or differs between nodes. */
class CommandOutcomesTest {
  private static final int LEADER = 0;
  private static final int FOLLOWER = 1;
  private static final Json KEY = Json.of("key");

  record Run() {}

  record RunOk() {}

  record Add(int key) {}

  record Keys() {}

  record KeysOk(Set<Json> keys) {}

  record ErrorText(String text) {}

  /** What the handler of {@link Run} does at each node. */
  private final List<Consumer<Map<Json, Json>>> handlers = new ArrayList<>();

  private final List<Agreement<Record>> replicas = new ArrayList<>();
  private final TestCluster<Challenge> cluster = new TestCluster<>(3, this::createNode);

  private Challenge createNode(Collaborators collaborators) {
    return (nodes, on) -> {
      StateMachine machine =
          new StateMachine()
              .on(Keys.class, (state, keys) -> new KeysOk(state.keySet()))
              .on(
                  Add.class,
                  (state, add) -> {
                    state.put(Json.of(add.key()), Json.NULL);
                    return new RunOk();
                  })
              .on(
                  Run.class,
                  (state, run) -> {
                    handlers.get(nodes.index()).accept(state);
                    return new RunOk();
                  });
      Agreement<Record> raft =
          Configs.consensus(Map.of()).apply(collaborators).start(nodes, on, machine);
      replicas.add(raft);
      List.of(Run.class, Add.class, Keys.class).forEach(type -> on.request(type, raft::submitFor));
    };
  }

  private void useHandlers(Consumer<Map<Json, Json>> ofLeader, Consumer<Map<Json, Json>> ofOthers) {
    handlers.addAll(List.of(ofLeader, ofOthers, ofOthers));
    cluster.run(Duration.ofSeconds(1));
  }

  private TestReply call(int node, Record request) {
    TestReply reply = cluster.request(node, request);
    cluster.run(Duration.ofSeconds(2));
    return reply;
  }

  private void assertAllNodesHaveKeys(Json... keys) {
    for (int node = 0; node < 3; node++) {
      assertThat(call(node, new Keys()).body(KeysOk.class).keys()).containsExactly(keys);
    }
  }

  private static void write(Map<Json, Json> state) {
    state.put(KEY, Json.of(1));
  }

  private static void refuse(Map<Json, Json> state) {
    write(state);
    throw new RpcException(ErrorCode.PRECONDITION_FAILED, "refused");
  }

  private static void crash(Map<Json, Json> state) {
    write(state);
    throw new IllegalStateException("planted");
  }

  @SuppressWarnings("InfiniteRecursion")
  private static void recurse(Map<Json, Json> state) {
    write(state);
    recurse(state);
  }

  /** Throws even a checked exception without declaring it, as Lombok's SneakyThrows does. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void writeAndThrow(Map<Json, Json> state, Throwable failure)
      throws T {
    write(state);
    throw (T) failure;
  }

  private static Consumer<Map<Json, Json>> handler(String name) {
    return switch (name) {
      case "read" -> state -> {};
      case "write" -> CommandOutcomesTest::write;
      case "write another value" -> state -> state.put(KEY, Json.of(2));
      case "refuse" -> CommandOutcomesTest::refuse;
      case "crash" -> state -> crash(state);
      case "crash in other line" -> CommandOutcomesTest::crash;
      case "recurse" -> CommandOutcomesTest::recurse;
      case "store null" -> state -> state.put(KEY, null);
      case "assert" -> state -> writeAndThrow(state, new AssertionError("planted"));
      case "checked" -> state -> writeAndThrow(state, new IOException("planted"));
      default -> throw new IllegalArgumentException(name);
    };
  }

  static Stream<Arguments> bugs() {
    return IntStream.of(LEADER, FOLLOWER)
        .boxed()
        .flatMap(
            node ->
                Stream.of(
                    Arguments.of(node, "crash", "planted at .*crash.*, called from .*handler.*"),
                    Arguments.of(node, "recurse", "StackOverflowError at .*"),
                    Arguments.of(node, "assert", "AssertionError: planted at .*handler.*"),
                    Arguments.of(node, "checked", "IOException: planted at .*handler.*"),
                    Arguments.of(node, "store null", "the state cannot hold null.*key.*")));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void bugChangesNothingAndIsLoggedOnce(int node, String bug, String logged) {
    useHandlers(handler(bug), handler(bug));
    assertThat(call(node, new Run()).error()).isEqualTo(ErrorCode.CRASH.code());
    IntStream.range(0, 3).forEach(each -> cluster.node(each).restart());
    cluster.run(Duration.ofSeconds(5));
    assertAllNodesHaveKeys();
    assertThat(cluster.logged()).singleElement().asString().containsPattern(logged);
  }

  @ParameterizedTest
  @CsvSource({
    // The leader's handler, the receiver's handler, the error, whether the key exists, the logs
    "refuse, refuse,              22, false, 0",
    "refuse, write,               22, false, 0",
    "refuse, read,                22, false, 0",
    "refuse, crash,               13, false, 1",
    "crash,  write,               14, false, 1",
    "crash,  refuse,              14, false, 1",
    "read,   write,               14, false, 0",
    "read,   refuse,              22, false, 0",
    "write,  read,                13, true,  0",
    "write,  refuse,              13, true,  0",
    "write,  crash,               13, true,  1",
    "write,  write another value, 13, true,  0"
  })
  void errorIsDefiniteOnlyIfNothingHasChanged(
      String ofLeader, String ofReceiver, int error, boolean isWritten, int loggedLines) {
    useHandlers(handler(ofLeader), handler(ofReceiver));
    assertThat(call(FOLLOWER, new Run()).error()).isEqualTo(error);
    assertAllNodesHaveKeys(isWritten ? new Json[] {KEY} : new Json[0]);
    assertThat(cluster.logged())
        .hasSize(loggedLines)
        .allMatch(line -> line.matches("n1: (handler|callback) failed: .*"))
        .allMatch(line -> line.contains("planted at " + getClass().getName() + ".crash"));
  }

  @ParameterizedTest
  @CsvSource({
    // The leader's handler, the receiver's handler, the start of the error's text
    "write,  write another value, the command has taken effect; its handler is",
    "write,  read,                the command has taken effect; its handler is",
    "write,  refuse,              the command has taken effect; its handler is",
    "read,   write,               the command has not taken effect; its handler is",
    "write,  crash,               .*: the command has taken effect; .*planted",
    "read,   crash,               .*: the command has not taken effect; .*planted",
    "refuse, crash,               .*: the command has not taken effect; .*planted",
    "crash,  write,               the command has not taken effect; .*planted",
    "crash,  crash in other line, java.lang.IllegalStateException: planted",
    "crash,  crash,               java.lang.IllegalStateException: planted"
  })
  void errorOfADisagreementSaysWhetherTheCommandHasTakenEffect(
      String ofLeader, String ofReceiver, String text) {
    useHandlers(handler(ofLeader), handler(ofReceiver));
    assertThat(call(FOLLOWER, new Run()).body("error", ErrorText.class).text())
        .matches(text + ".*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "\ud83d"})
  void refusalWithAnyTextLeavesTheLogReadable(String prefix) {
    Consumer<Map<Json, Json>> refuse =
        state -> {
          throw new RpcException(ErrorCode.ABORT, prefix + "😀".repeat(2000));
        };
    useHandlers(refuse, refuse);
    assertThat(call(FOLLOWER, new Run()).arrived()).isTrue();
    assertAllNodesHaveKeys();
  }

  @Test
  void handlersThatWriteTheSameInAnotherOrderAgree() {
    useHandlers(
        state -> List.of(1, 2).forEach(key -> state.put(Json.of(key), KEY)),
        state -> List.of(2, 1).forEach(key -> state.put(Json.of(key), KEY)));
    assertThat(call(FOLLOWER, new Run()).isOk()).isTrue();
    assertAllNodesHaveKeys(Json.of(1), Json.of(2));
  }

  @ParameterizedTest
  @CsvSource({"0, n0", "1, n0 n1"})
  void handlerRunsOnceAtTheLeaderAndOnceAtTheReceiver(int node, String expectedRuns) {
    List<String> runs = new ArrayList<>();
    useHandlers(state -> runs.add("n0"), state -> runs.add("n1"));
    call(node, new Run());
    IntStream.range(0, 3).forEach(each -> cluster.node(each).restart());
    cluster.run(Duration.ofSeconds(5));
    assertThat(String.join(" ", runs)).isEqualTo(expectedRuns);
  }

  @ParameterizedTest
  @ValueSource(ints = {LEADER, FOLLOWER})
  void changesThatExceedAMessageAreRefused(int node) {
    Json mebibyte = Json.of("x".repeat(1 << 20));
    Consumer<Map<Json, Json>> fanOut =
        state -> IntStream.range(0, 10_000).forEach(key -> state.put(Json.of(key), mebibyte));
    useHandlers(fanOut, fanOut);
    assertThat(call(node, new Run()).error()).isEqualTo(ErrorCode.MALFORMED_REQUEST.code());
    assertAllNodesHaveKeys();
  }

  @ParameterizedTest
  @ValueSource(ints = {LEADER, FOLLOWER})
  void resultThatIsAViewOfTheMapShowsNoLaterCommand(int node) {
    cluster.run(Duration.ofSeconds(1));
    cluster.request(node, new Add(1));
    TestReply keys = cluster.request(node, new Keys());
    call(node, new Add(2));
    assertThat(keys.body(KeysOk.class).keys()).containsExactly(Json.of(1));
  }

  @Test
  void handlerCannotSubmitACommand() {
    useHandlers(state -> replicas.get(LEADER).submit(new Add(1)), state -> {});
    assertThat(call(LEADER, new Run()).error()).isEqualTo(ErrorCode.CRASH.code());
    assertThat(cluster.logged()).singleElement().asString().contains("cannot submit");
    assertAllNodesHaveKeys();
  }

  @Test
  void leaderRunsOnlyAWindowOfCommandsAheadOfItsCommitIndex() {
    Json quarterWindow = Json.of("x".repeat(Leader.WINDOW_BYTES / 4));
    List<Json> runs = new ArrayList<>();
    useHandlers(state -> runs.add(state.put(KEY, quarterWindow)), state -> {});
    List<TestReply> replies =
        Stream.generate(() -> cluster.request(LEADER, new Run())).limit(6).toList();
    assertThat(runs.size()).isEqualTo(4);
    cluster.run(Duration.ofSeconds(2));
    assertThat(replies).allMatch(TestReply::isOk);
  }

  @Test
  void forwardedCommandsThatExceedTheWindowWaitAtTheLeader() {
    Json mebibyte = Json.of("x".repeat(1 << 20));
    useHandlers(state -> state.put(KEY, mebibyte), state -> state.put(KEY, mebibyte));
    List<TestReply> replies =
        Stream.generate(() -> cluster.request(FOLLOWER, new Run())).limit(6).toList();
    cluster.run(Duration.ofSeconds(2));
    assertThat(replies).allMatch(TestReply::isOk);
  }
}
