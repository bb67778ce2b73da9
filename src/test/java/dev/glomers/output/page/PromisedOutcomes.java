package dev.glomers.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.output.page.WatchedRun.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The check for each suggestion in {@code guides.json}. A check is found by the suggestion's exact
 * text, so a new or reworded suggestion fails until someone decides how to check it. The times in
 * the checks are those of the suggestions' faults, in seconds.
 */
final class PromisedOutcomes {
  private static final double END = Double.POSITIVE_INFINITY;

  /** The clients begin at 3 s and work for 20 s. Only the final operations come later. */
  private static final double RECOVERY_START = 23;

  private PromisedOutcomes() {}

  static Consumer<WatchedRun> checkOf(String promise) {
    return switch (promise) {
      case "Pause n0 for a second. Its client waits, and gets the reply when n0 resumes." ->
          valid(
              run ->
                  assertThat(run.okCalls("echo"))
                      .anyMatch(call -> call.start() < 4 && call.end() >= 4.5));
      case "Restart n0. It still repeats no ID." ->
          valid(run -> assertServesAroundRestart(run, "n0", "generate"));
      case "Restart n0. Its counter begins again, and it repeats IDs." ->
          invalid(
              "duplicate",
              run ->
                  assertThat(run.okCalls("generate"))
                      .filteredOn(call -> call.reply().get("id").asText().equals("n0-1"))
                      .hasSize(2));
      case "Restart n0. Its values are lost, because they were only in its memory." ->
          invalid("lost", run -> assertThat(finalReads(run)).noneMatch(read -> holds(read, 0)));
      case "Restart n0. It recovers its values from its journal." ->
          valid(run -> assertServesAroundRestart(run, "n0", "broadcast"));
      case "Turn the journals off, partition n1, and then kill it. The values that only n1 held"
              + " are lost." ->
          invalid("lost", PromisedOutcomes::assertOnlyValuesOfN1AreLost);
      case "Partition n3 for two seconds. It never receives the values that it missed, because"
              + " no node retries." ->
          invalid(
              "missing",
              run -> assertThat(valueCount(run, "n3", END)).isLessThan(valueCount(run, "n0", END)));
      case "Partition n3 for two seconds. It falls behind, and catches up after the partition"
              + " heals." ->
          valid(PromisedOutcomes::assertN3FallsBehindAndCatchesUp);
      case "Partition the hub, n0. The other nodes choose a new hub, and values spread again." ->
          valid(PromisedOutcomes::assertHubIsReplaced);
      case "Partition the hub, n0. No new value spreads until the partition heals." ->
          valid(PromisedOutcomes::assertNoMessageArrivesWithoutTheHub);
      case "Drop messages at random. Every value still reaches every node.",
          "Drop messages at random. Writes arrive late, but no transaction reads an intermediate"
              + " value." ->
          valid(run -> assertMessagesAreDropped(run, "loss"));
      case "Restart n1 soon after an add. It reloads the totals from seq-kv, and no"
              + " acknowledged add is lost." ->
          valid(PromisedOutcomes::assertTotalsAreReloaded);
      case "Restart n1. No acknowledged add is lost, because the sum is in seq-kv." ->
          valid(run -> assertServesAroundRestart(run, "n1", "add"));
      case "Restart n0. It recovers its logs from its journal, and loses no message." ->
          valid(run -> assertServesAroundRestart(run, "n0", "send"));
      case "Restart n0. It forgets its logs, and assigns the same offsets again." ->
          invalid("inconsistent-offsets", run -> assertServesAroundRestart(run, "n0", "send"));
      case "Drop messages to and from lin-kv. No acknowledged message is lost." ->
          valid(run -> assertMessagesAreDropped(run, "service-loss"));
      case "Restart n1. No acknowledged message is lost, because the logs are in lin-kv." ->
          valid(run -> assertServesAroundRestart(run, "n1", "send"));
      case "Partition the two nodes. Both accept sends, but polls return these messages only"
              + " after the partition heals." ->
          valid(PromisedOutcomes::assertSendsAreHiddenUntilHealed);
      case "Partition the two nodes. A send succeeds only at the owner of its key, until the"
              + " partition heals." ->
          valid(PromisedOutcomes::assertOnlyOwnersAcceptSends);
      case "Restart n0. It recovers its registers from its journal." ->
          valid(run -> assertThat(readsOfOldWrites(run)).isNotEmpty().noneMatch(JsonNode::isNull));
      case "Restart n0. It forgets its registers, and reads find them empty." ->
          valid(run -> assertThat(readsOfOldWrites(run)).isNotEmpty().allMatch(JsonNode::isNull));
      case "Partition the two nodes. Both keep committing, and their registers agree in the end." ->
          valid(PromisedOutcomes::assertBothCommitAndConverge);
      case "Duplicate and reorder messages. All nodes still end with the same set." ->
          valid(
              run ->
                  assertThat(run.events("fault"))
                      .map(fault -> fault.text(0))
                      .contains("duplication", "reordering"));
      case "Partition n1 for two seconds. Its sum differs from the others' for a while, and all"
              + " agree in the end." ->
          valid(PromisedOutcomes::assertSumsDifferAndConverge);
      case "Kill the leader, n0. The other nodes elect a new leader, and the store goes on." ->
          valid(PromisedOutcomes::assertLeaderIsReplaced);
      case "Partition the leader, n0. It commits no new transaction, while the other nodes elect"
              + " a new leader and go on." ->
          valid(PromisedOutcomes::assertLeaderIsReplaced);
      default -> throw new AssertionError("Add a check for this suggestion: " + promise);
    };
  }

  private static Consumer<WatchedRun> valid(Consumer<WatchedRun> claim) {
    return claim.andThen(run -> assertThat(run.anomalyKinds()).isEmpty());
  }

  private static Consumer<WatchedRun> invalid(String anomalyKind, Consumer<WatchedRun> claim) {
    return claim.andThen(run -> assertThat(run.anomalyKinds()).contains(anomalyKind));
  }

  /** Asserts that the node had something to lose when it was killed, and works again later. */
  private static void assertServesAroundRestart(WatchedRun run, String node, String type) {
    assertThat(run.events("killed")).map(kill -> kill.text(0)).containsExactly(node);
    double killTime = run.events("killed").get(0).seconds();
    assertThat(run.okCalls(type))
        .filteredOn(call -> call.node().equals(node))
        .anyMatch(call -> call.end() < killTime)
        .anyMatch(call -> call.start() > killTime);
  }

  private static void assertMessagesAreDropped(WatchedRun run, String cause) {
    assertThat(run.events("dropped")).anyMatch(drop -> drop.text(1).equals(cause));
  }

  private static void assertOnlyValuesOfN1AreLost(WatchedRun run) {
    List<Call> reads = finalReads(run);
    assertThat(run.okCalls("broadcast"))
        .filteredOn(call -> call.end() < RECOVERY_START)
        .filteredOn(
            call ->
                reads.stream()
                    .noneMatch(read -> holds(read, call.request().get("message").asInt())))
        .isNotEmpty()
        .allMatch(call -> call.node().equals("n1") && call.isWithin(3.1, 6));
  }

  private static void assertN3FallsBehindAndCatchesUp(WatchedRun run) {
    assertThat(valueCount(run, "n3", 5.5)).isLessThan(valueCount(run, "n0", 5.5) - 2);
    assertThat(valueCount(run, "n3", END)).isEqualTo(valueCount(run, "n0", END));
  }

  private static void assertHubIsReplaced(WatchedRun run) {
    assertThat(run.state("n0", "role", 3.5).asText()).isEqualTo("hub");
    assertThat(run.state("n1", "role", 9).asText()).isEqualTo("hub");
    assertThat(valueCount(run, "n24", 9)).isGreaterThan(valueCount(run, "n24", 4.5) + 5);
  }

  private static void assertNoMessageArrivesWithoutTheHub(WatchedRun run) {
    assertThat(run.events("sent"))
        .allMatch(message -> message.text(1).equals("n0") || message.text(2).equals("n0"));
    // Messages that were in flight at 4 s still arrive.
    List<String> messageIds = run.events("sent").stream().map(message -> message.text(0)).toList();
    assertThat(run.events("delivered"))
        .filteredOn(delivery -> messageIds.contains(delivery.text(0)))
        .noneMatch(delivery -> delivery.seconds() > 4.1 && delivery.seconds() < 9);
  }

  private static void assertTotalsAreReloaded(WatchedRun run) {
    assertServesAroundRestart(run, "n1", "add");
    assertThat(run.events("sent"))
        .filteredOn(message -> message.seconds() >= 5 && message.seconds() < 5.2)
        .anyMatch(message -> message.text(1).equals("n1") && message.text(2).equals("seq-kv"));
    assertThat(run.okCalls("read"))
        .filteredOn(read -> read.node().equals("n1"))
        .map(read -> read.reply().get("value").asInt())
        .isSorted();
  }

  private static void assertSendsAreHiddenUntilHealed(WatchedRun run) {
    List<Call> sends = run.okCalls("send").stream().filter(send -> send.isWithin(4, 6)).toList();
    assertThat(sends).map(Call::node).contains("n0", "n1");
    List<Call> polls = run.okCalls("poll");
    for (Call send : sends) {
      assertThat(polls)
          .filteredOn(poll -> returnsMessageOf(poll, send))
          .isNotEmpty()
          .allMatch(poll -> poll.end() > 6);
    }
  }

  private static boolean returnsMessageOf(Call poll, Call send) {
    JsonNode entries = poll.reply().path("msgs").path(send.request().get("key").asText());
    return entries.valueStream().anyMatch(entry -> entry.get(1).equals(send.request().get("msg")));
  }

  private static void assertOnlyOwnersAcceptSends(WatchedRun run) {
    List<Call> sends =
        run.calls().stream()
            .filter(call -> call.hasType("send") && call.start() > 4 && call.start() < 5.9)
            .toList();
    assertThat(sends).map(Call::isOk).contains(true, false);
    for (Call send : sends) {
      String owner = "n" + Math.floorMod(send.request().get("key").asText().hashCode(), 2);
      assertThat(send.isOk()).isEqualTo(send.node().equals(owner));
    }
  }

  /** Returns the values that were read after the restart from keys last written before the kill. */
  private static List<JsonNode> readsOfOldWrites(WatchedRun run) {
    Map<JsonNode, Double> writeTimeByKey = new HashMap<>();
    List<JsonNode> values = new ArrayList<>();
    for (Call txn : run.okCalls("txn")) {
      for (JsonNode step : txn.reply().get("txn")) {
        if (step.get(0).asText().equals("w")) {
          writeTimeByKey.put(step.get(1), txn.end());
        } else if (txn.start() > 5 && writeTimeByKey.getOrDefault(step.get(1), END) < 4.5) {
          values.add(step.get(2));
        }
      }
    }
    return values;
  }

  private static void assertBothCommitAndConverge(WatchedRun run) {
    List<Call> txns = run.calls();
    assertThat(txns).allMatch(Call::isOk);
    assertThat(txns).filteredOn(txn -> txn.isWithin(4, 6)).map(Call::node).contains("n0", "n1");
    // The last two read-only transactions read all registers, each at one of the nodes.
    List<Call> readOnly =
        txns.stream().filter(txn -> !txn.reply().get("txn").toString().contains("\"w\"")).toList();
    Call first = readOnly.get(readOnly.size() - 2);
    Call second = readOnly.get(readOnly.size() - 1);
    assertThat(first.node()).isNotEqualTo(second.node());
    assertThat(first.reply().get("txn")).isNotEmpty().isEqualTo(second.reply().get("txn"));
  }

  private static void assertSumsDifferAndConverge(WatchedRun run) {
    assertThat(run.state("n1", "value", 6))
        .isNotIn(run.state("n0", "value", 6), run.state("n2", "value", 6));
    assertThat(Stream.of("n0", "n1", "n2").map(node -> run.state(node, "value", END)).distinct())
        .hasSize(1);
  }

  private static void assertLeaderIsReplaced(WatchedRun run) {
    assertThat(run.state("n0", "role", 3.999).asText()).isEqualTo("leader");
    assertThat(Stream.of("n1", "n2").map(node -> run.state(node, "role", 8.9).asText()))
        .contains("leader");
    assertThat(run.calls())
        .filteredOn(call -> call.isOk() && call.isWithin(4, 9))
        .isNotEmpty()
        .noneMatch(call -> call.node().equals("n0"));
  }

  private static int valueCount(WatchedRun run, String node, double seconds) {
    return run.state(node, "values", seconds).asInt();
  }

  private static List<Call> finalReads(WatchedRun run) {
    List<Call> reads =
        run.okCalls("read").stream().filter(read -> read.start() > RECOVERY_START).toList();
    assertThat(reads).isNotEmpty();
    return reads;
  }

  private static boolean holds(Call read, int value) {
    return read.reply().get("messages").valueStream().anyMatch(each -> each.asInt() == value);
  }
}
