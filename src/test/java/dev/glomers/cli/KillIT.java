package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.glomers.Suite;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests durability on a real disk: a packaged node is killed with SIGKILL, and after its restart it
 * must still have every write that it acknowledged.
 *
 * <p>To run 100 rounds, use {@code ./mvnw verify -Dtest=none
 * -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=KillIT -Dkill.rounds=100}. Add {@code
 * -Dkill.seed=7} to vary the requests and the kills.
 */
class KillIT {
  private static final int ROUNDS = Integer.getInteger("kill.rounds", Suite.choose(2, 5));
  private static final long SEED = Long.getLong("kill.seed", 1);
  private static final int KEYS = 3;
  private static final int MAX_BURST_SIZE = 200;

  @TempDir Path dataDirectory;

  private final Random random = new Random(SEED);

  /** The value of each write sent to the current node process, keyed by the request's id. */
  private final Map<Long, Integer> valuesByRequestId = new HashMap<>();

  /** The highest value written so far. The tests write the values 1, 2, 3 and so on. */
  private int lastValue;

  private String durability = "disk";

  /**
   * Returns the command that starts a node with a journal of the {@link #durability}.
   *
   * @param wrapper a command that receives the node's launcher as its last argument, if any
   */
  private ProcessBuilder node(String part, String... wrapper) {
    List<String> command = new ArrayList<>(List.of(wrapper));
    command.add(Path.of("target/nodes", part).toAbsolutePath().toString());
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(dataDirectory.resolve("stderr").toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "GLOMERS_DURABILITY",
                durability,
                "GLOMERS_DATA_DIR",
                dataDirectory.toString(),
                "GLOMERS_KAFKA_MAX_POLL_ENTRIES",
                "1000000"));
    return builder;
  }

  /** Starts a node as Maelstrom restarts one, so that the node keeps any journal that it finds. */
  private static NodeProcess start(ProcessBuilder command) throws IOException {
    return new NodeProcess(command, 900, "c9");
  }

  /** A client that remembers a node's acknowledgments, and checks later reads against them. */
  private interface Client {
    /** Returns the body of a request that writes a value that was never written before. */
    String writeRequest(int value);

    /** Records that the node acknowledged the write of a value. */
    void recordAck(int value, Message reply);

    /** Returns the body of a request that reads the node's whole state. */
    String readRequest();

    /** Asserts that the reply to a {@link #readRequest} contains every acknowledged write. */
    void checkRead(Message reply);
  }

  /**
   * Repeatedly starts a node, checks its state, and kills it in the middle of a burst of writes.
   */
  private void killAndRestartRepeatedly(String part, Client client) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      try (NodeProcess node =
          round == 0 ? new NodeProcess(node(part), 0, "c0") : start(node(part))) {
        // This read is sent before the node has even begun to recover from its journal.
        readAndCheck(node, client);
        valuesByRequestId.clear();
        for (int burstsLeft = random.nextInt(3); burstsLeft >= 0; burstsLeft--) {
          int size = 1 + random.nextInt(MAX_BURST_SIZE);
          for (int i = 0; i < size; i++) {
            sendWrite(node, client);
          }
          node.flush();
          // Read only some replies of the last burst, so that the kill can hit writes in progress.
          int repliesToAwait = burstsLeft > 0 ? size : random.nextInt(size);
          for (int i = 0; i < repliesToAwait; i++) {
            recordAck(client, Objects.requireNonNull(node.readMessage()));
          }
        }
        node.kill().forEach(reply -> recordAck(client, reply));
      }
      assertThat(dataDirectory.resolve("stderr")).isEmptyFile();
    }
    try (NodeProcess node = start(node(part))) {
      readAndCheck(node, client);
    }
  }

  private void sendWrite(NodeProcess node, Client client) throws IOException {
    lastValue++;
    valuesByRequestId.put(node.send(client.writeRequest(lastValue)), lastValue);
  }

  private static void readAndCheck(NodeProcess node, Client client) throws IOException {
    List<Message> replies = node.call(client.readRequest());
    client.checkRead(replies.get(replies.size() - 1));
  }

  private void recordAck(Client client, Message reply) {
    assertThat(reply.type()).as("%s", reply).isNotEqualTo("error");
    client.recordAck(Objects.requireNonNull(valuesByRequestId.get(reply.inReplyTo())), reply);
  }

  private record ReadOk(List<Integer> messages) {}

  @ParameterizedTest
  @ValueSource(strings = {"temporary", "disk"})
  void acknowledgedBroadcastsSurviveSigkill(String journal) throws IOException {
    durability = journal;
    Set<Integer> acknowledged = new HashSet<>();
    killAndRestartRepeatedly(
        "3a-broadcast",
        new Client() {
          @Override
          public String writeRequest(int value) {
            return "\"type\":\"broadcast\",\"message\":" + value;
          }

          @Override
          public void recordAck(int value, Message reply) {
            acknowledged.add(value);
          }

          @Override
          public String readRequest() {
            return "\"type\":\"read\"";
          }

          @Override
          public void checkRead(Message reply) {
            Set<Integer> read = new HashSet<>(reply.body(ReadOk.class).messages());
            assertThat(read)
                .containsAll(acknowledged)
                .allMatch(readValue -> readValue <= lastValue);
          }
        });
    assertThat(acknowledged).isNotEmpty();
  }

  private record SendOk(long offset) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  private record Entry(long offset, int msg) {}

  private record PollOk(Map<String, List<Entry>> msgs) {}

  /** A client of the Kafka-style log. It appends each value to the key {@code value % KEYS}. */
  private static final class LogClient implements Client {
    /** For each key, the value at each offset, according to all replies so far. */
    private final List<Map<Long, Integer>> valuesByOffset = new ArrayList<>();

    /** For each key, the offsets whose sends the node has acknowledged. */
    private final List<Set<Long>> acknowledged = new ArrayList<>();

    LogClient() {
      for (int key = 0; key < KEYS; key++) {
        valuesByOffset.add(new HashMap<>());
        acknowledged.add(new HashSet<>());
      }
    }

    @Override
    public String writeRequest(int value) {
      return "\"type\":\"send\",\"key\":\"" + value % KEYS + "\",\"msg\":" + value;
    }

    @Override
    public void recordAck(int value, Message reply) {
      long offset = reply.body(SendOk.class).offset();
      acknowledged.get(value % KEYS).add(offset);
      observe(value % KEYS, offset, value);
    }

    /**
     * Records the value at an offset, and asserts that no earlier reply had another value there.
     */
    private void observe(int key, long offset, int value) {
      Integer previous = valuesByOffset.get(key).put(offset, value);
      assertThat(previous).as("offset %d of key %d", offset, key).isIn(null, value);
    }

    @Override
    public String readRequest() {
      return "\"type\":\"poll\",\"offsets\":{\"0\":0,\"1\":0,\"2\":0}";
    }

    @Override
    public void checkRead(Message reply) {
      Map<String, List<Entry>> polled = reply.body(PollOk.class).msgs();
      for (int key = 0; key < KEYS; key++) {
        List<Entry> entries = polled.getOrDefault(String.valueOf(key), List.of());
        // AssertJ's containsAll would take quadratic time here.
        Set<Long> lost = new HashSet<>(acknowledged.get(key));
        entries.forEach(entry -> lost.remove(entry.offset()));
        assertThat(lost).as("lost offsets of key %d", key).isEmpty();
        assertThat(entries).extracting(Entry::msg).doesNotHaveDuplicates();
        for (Entry entry : entries) {
          observe(key, entry.offset(), entry.msg());
        }
      }
    }

    int acknowledgedCount() {
      return acknowledged.stream().mapToInt(Set::size).sum();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"temporary", "disk"})
  @Tag("long")
  void acknowledgedLogMessagesKeepTheirOffsetsAfterSigkill(String journal) throws IOException {
    durability = journal;
    LogClient client = new LogClient();
    killAndRestartRepeatedly("5a-kafka", client);
    assertThat(client.acknowledgedCount()).isPositive();
  }

  /**
   * This JVM plays a Maelstrom process that runs two tests, and restarts the node during the first
   * test. An {@code init} with id 0 marks the beginning of a new test.
   */
  @Test
  @Tag("long")
  void journalInTheDefaultDirectorySurvivesAKillButNotTheStartOfAnotherTest() throws IOException {
    String read = "\"type\":\"read\",\"key\":1";
    assertThat(startAndCall(0, "c0", "\"type\":\"write\",\"key\":1,\"value\":7").type())
        .isEqualTo("write_ok");
    assertThat(startAndCall(4, "c2", read).type()).isEqualTo("read_ok");
    assertThat(startAndCall(0, "c0", read).body(ErrorBody.class).code())
        .isEqualTo(ErrorCode.KEY_DOES_NOT_EXIST.code());
  }

  /**
   * Starts lin-kv with its default data directory, returns its reply to one request, and kills it.
   */
  private Message startAndCall(long initId, String initClient, String request) throws IOException {
    ProcessBuilder command = node("lin-kv");
    command.environment().remove("GLOMERS_DATA_DIR");
    return startAndCall(command, initId, initClient, request);
  }

  private static Message startAndCall(
      ProcessBuilder command, long initId, String initClient, String request) throws IOException {
    try (NodeProcess node = new NodeProcess(command, initId, initClient)) {
      List<Message> replies = node.call(request);
      return replies.get(replies.size() - 1);
    }
  }

  private record ErrorBody(int code) {}

  static List<List<String>> launchers() {
    return Suite.choose(
        List.of(List.of("sh", "-c", "\"$0\"; exit")),
        List.of(
            List.of(),
            List.of("sh", "-c", "\"$0\"; exit"),
            List.of("bash", "-c", "cat | \"$0\" | cat"),
            List.of("bash", "-c", "cat | \"$0\"; exit")));
  }

  /** A kill ends only the launcher script, and the node behind it sees the end of its input. */
  @ParameterizedTest
  @MethodSource("launchers")
  void nodeWithNoSettingKeepsItsWritesUnderTmpdirUntilANewTestBegins(List<String> launcher)
      throws IOException {
    assertKeepsItsWritesUntilANewTestBegins(launcher);
  }

  @Test
  @Tag("long")
  @EnabledOnOs(OS.LINUX)
  void nodeKeepsItsWritesBehindALauncherThatIsNoShell() throws IOException {
    assertKeepsItsWritesUntilANewTestBegins(List.of("timeout", "60"));
  }

  /** The script's own input is a file, and the restart runs in a subshell. */
  @Test
  @Tag("long")
  void scriptThatFeedsItsNodeThroughPipelinesKeepsItsJournal() throws IOException {
    String harness =
        """
        lines() {
          echo '{"dest":"n0",'$1',"body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
                {"dest":"n0","src":"c1","body":{"msg_id":2,'$2'}}'
        }
        exec </dev/null
        lines '"id":0,"src":"c0"' '"type":"broadcast","message":1' | "$0" >/dev/null
        echo "$(lines '"id":900,"src":"c9"' '"type":"read"' | "$0")"
        """;
    assertLastReadIsOfMessageOne("bash", "-c", harness, "target/nodes/3a-broadcast");
  }

  private void assertLastReadIsOfMessageOne(String... harness) throws IOException {
    ProcessBuilder command = new ProcessBuilder(harness);
    command.environment().put("TMPDIR", dataDirectory.toString());

    assertThat(command.start().inputReader(StandardCharsets.UTF_8).lines())
        .last(InstanceOfAssertFactories.STRING)
        .contains("\"messages\":[1]");
  }

  /** The second script begins its test while the first script's node is down. */
  @Test
  @Tag("long")
  @EnabledOnOs(OS.LINUX)
  void twoShellScriptsThatRunTestsKeepSeparateJournals() throws IOException {
    String harness =
        """
        call() {
          coproc NODE { exec target/nodes/3a-broadcast; }
          echo '{"dest":"n0",'$1',"body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
                {"dest":"n0","src":"c1","body":{"msg_id":2,'$2'}}' >&"${NODE[1]}"
          head -n 2 <&"${NODE[0]}"
          kill -9 "$NODE_PID"
          wait
        }
        call '"id":0,"src":"c0"' '"type":"broadcast","message":'$1
        if [ "$1" = 1 ]; then
          bash -c "$0" "$0" 2
          call '"id":900,"src":"c9"' '"type":"read"'
        fi
        """;
    assertLastReadIsOfMessageOne("bash", "-c", harness, harness, "1");
  }

  /** A peer of another version sends a delta that is no number. */
  @Test
  void nodeThatCannotApplyAnItemExitsAndKeepsItsOtherItems() throws Exception {
    String lines =
        """
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}
        {"src":"c1","dest":"n0","body":{"type":"add","msg_id":2,"delta":4}}
        {"src":"n1","dest":"n0","body":{"type":"batch","origin":"n1.a","hub":"n0","to":"","ack":0,\
        "end":1,"at":0,"echo":0,"waited":0,"within":0,"next":0,"log":[["n1.a",0,["five"]]]}}
        """;
    durability = "temporary";
    Path input = Files.writeString(dataDirectory.resolve("input"), lines);

    assertThat(node("pn-counter").redirectInput(input.toFile()).start().waitFor()).isEqualTo(3);

    assertThat(Files.readString(dataDirectory.resolve("stderr")).replaceAll("\\s+", " "))
        .contains("cannot apply item 1 of n1.a", "five", "Items.apply");
    Message read = startAndCall(node("pn-counter"), 900, "c9", "\"type\":\"read\"");
    assertThat(read.body(Sum.class).value()).isEqualTo(4);
  }

  private record Sum(long value) {}

  @ParameterizedTest
  @CsvSource({
    "pn-counter, temporary, disk, n0@counter@gossip, n0",
    "pn-counter, disk, temporary, n0, n0@counter@gossip",
    "lin-kv, temporary, disk, n0@lin-kv@raft, n0",
    "lin-kv, disk, temporary, n0, n0@lin-kv@raft"
  })
  @Tag("long")
  void nodeWithAnotherDurabilityExitsUntilItsJournalIsRenamed(
      String part, String before, String after, String oldName, String newName) throws Exception {
    String lines =
        """
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
        {"src":"c1","dest":"n0","body":{"type":"read","msg_id":2,"key":1}}
        """;
    Path input = Files.writeString(dataDirectory.resolve("input"), lines);
    String type = part.equals("lin-kv") ? "write" : "add";
    durability = before;
    startAndCall(
        node(part), 0, "c0", "\"type\":\"" + type + "\",\"key\":1,\"value\":4,\"delta\":4");
    durability = after;

    assertThat(node(part).redirectInput(input.toFile()).start().waitFor()).isEqualTo(3);

    assertThat(dataDirectory.resolve("stderr")).content().contains(newName + ".journal");
    Files.move(
        dataDirectory.resolve(oldName + ".journal"), dataDirectory.resolve(newName + ".journal"));
    assertThat(
            node(part)
                .redirectInput(input.toFile())
                .start()
                .inputReader(StandardCharsets.UTF_8)
                .lines())
        .last(InstanceOfAssertFactories.STRING)
        .contains("\"value\":4");
  }

  private void assertKeepsItsWritesUntilANewTestBegins(List<String> launcher) throws IOException {
    ProcessBuilder command = new ProcessBuilder(new ArrayList<>(launcher));
    command.command().add("target/nodes/3a-broadcast");
    command.environment().put("TMPDIR", dataDirectory.toString());
    String read = "\"type\":\"read\"";

    startAndCall(command, 0, "c0", "\"type\":\"broadcast\",\"message\":7");

    assertThat(dataDirectory).isDirectoryRecursivelyContaining("glob:**.journal");
    assertThat(startAndCall(command, 900, "c9", read).body(ReadOk.class).messages())
        .containsExactly(7);
    assertThat(startAndCall(command, 900, "c0", read).body(ReadOk.class).messages()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"temporary", "disk"})
  @Tag("long")
  void fullDiskRejectsSendsButPollsKeepWorkingAndNothingIsLost(String journal) throws IOException {
    durability = journal;
    LogClient client = new LogClient();
    int rejectedSends = 0;
    // The limit of 64 KiB on the size of files stands in for a full disk.
    String[] withFileSizeLimit = {"bash", "-c", "ulimit -f 64; exec \"$0\""};
    try (NodeProcess node = start(node("5a-kafka", withFileSizeLimit))) {
      while (rejectedSends < 10) {
        sendWrite(node, client);
        for (Message reply : node.call(client.readRequest())) {
          if ("error".equals(reply.type())) {
            // A send that the node accepted before the disk refused it may still take effect.
            int code = reply.body(ErrorBody.class).code();
            assertThat(code).isIn(ErrorCode.TEMPORARILY_UNAVAILABLE.code(), ErrorCode.CRASH.code());
            rejectedSends += code == ErrorCode.TEMPORARILY_UNAVAILABLE.code() ? 1 : 0;
          } else if ("send_ok".equals(reply.type())) {
            recordAck(client, reply);
          } else if ("poll_ok".equals(reply.type())) {
            client.checkRead(reply);
          }
        }
      }
      node.kill();
    }
    assertThat(client.acknowledgedCount()).isPositive();
    String file = journal.equals("disk") ? "n0.journal" : "n0@kafka@gossip.journal";
    assertThat(Files.size(dataDirectory.resolve(file))).isLessThanOrEqualTo(64 * 1024);
    try (NodeProcess node = start(node("5a-kafka"))) {
      readAndCheck(node, client);
      sendWrite(node, client);
      node.flush();
      recordAck(client, Objects.requireNonNull(node.readMessage()));
    }
  }
}
