package dev.glomers.check.ladder;

import static dev.glomers.check.ladder.FactoryNodes.labelOf;
import static dev.glomers.check.ladder.FactoryNodes.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.Counter;
import dev.glomers.challenge.textbook.FloodingBroadcast;
import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.MessageType;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Wiring;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.TestSpec;
import dev.glomers.workload.BrokenNodes;
import dev.glomers.workload.When;
import dev.glomers.workload.freedom.CorrectNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where {@code glomers check} draws the line between a failure, a weakness and a note. */
class VerdictsTest {
  record Generate() {}

  record GenerateOk(Json id) {}

  @TempDir Path directory;

  private PartResult check(String part, NodeFactory nodes) throws Exception {
    return new FactoryNodes(nodes).check(part, directory);
  }

  private static String textOf(PartResult result) {
    Explanation explanation = result.finding().orElseThrow().report().explanation();
    ExplanationPrinter printer = new ExplanationPrinter(new Layout(80));
    List<String> lines = new ArrayList<>(printer.headline(explanation.headline()));
    lines.addAll(printer.body(explanation));
    return String.join(" ", lines).replaceAll("\\s+", " ");
  }

  private static NodeFactory correct(String name) {
    return CorrectNodes.all().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow()
        .nodes();
  }

  @Test
  void broadcastWithoutRetriesFails3d() throws Exception {
    PartResult result =
        check("3d", node -> new BatchesWithoutRetries(node, Duration.ofMillis(200), 1));

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(summaryOf(result)).contains("with partitions", "statement requires");
  }

  @Test
  @Tag("long")
  void broadcastWithoutRetriesIsAWeaknessOf3e() throws Exception {
    PartResult result =
        check("3e", node -> new BatchesWithoutRetries(node, Duration.ofSeconds(1), 1));

    assertThat(labelOf(result)).isEqualTo("WEAK");
    assertThat(summaryOf(result)).contains("with partitions");
  }

  @Test
  void weaknessOfEveryTestDoesNotHideALaterFailure() throws Exception {
    PartResult result =
        check("3c", node -> new BatchesWithoutRetries(node, Duration.ofMillis(100), 2));

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(textOf(result))
        .contains("Rule: Every value must reach every node", "fly.io/dist-sys/3c");
  }

  @Test
  void weaknessDoesNotHideAnExceededLimit() throws Exception {
    PartResult result =
        check("3e", node -> new BatchesWithoutRetries(node, Duration.ofSeconds(3), 2));

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(textOf(result)).startsWith("limit:");
  }

  @Test
  void loweredCommitIsAWeaknessThatShowsBothCommitsAndSaysWhoseRuleItIs() throws Exception {
    PartResult result = check("5a", correct("kafka-last-commit-wins"));

    assertThat(labelOf(result)).isEqualTo("WEAK");
    assertThat(textOf(result))
        .containsSubsequence(
            " commit_offsets offsets=", " commit_offsets offsets=", "This rule is ours");
  }

  @Test
  void nodeThatNeverListsACommitFailsTheOfficialTest() throws Exception {
    NodeFactory forgetful =
        BrokenNodes.intercepted(correct("kafka-sparse-offsets"), () -> VerdictsTest::listNothing);
    PartResult result = check("5a", forgetful);

    assertThat(summaryOf(result)).startsWith("the official test fails").contains("would miss");
    assertThat(textOf(result)).startsWith("ignored-commits:");
  }

  record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

  private static Object listNothing(BrokenNodes.IncomingMessage message, Supplier<?> handler) {
    boolean isListing = MessageType.of(message.body().getClass()).equals("list_committed_offsets");
    return isListing ? new ListCommittedOffsetsOk(Map.of()) : handler.get();
  }

  @Test
  @Tag("long")
  void timeoutsAreAWeaknessWithTheirNumber() throws Exception {
    When forASecond = (node, now) -> now.toSeconds() == 8;
    PartResult result =
        check("4", BrokenNodes.ignoringClients(correct("counter-write-behind"), forASecond));

    assertThat(labelOf(result)).isEqualTo("WEAK");
    assertThat(((PartResult.Passed) result).caveats())
        .anyMatch(caveat -> caveat.contains("timeouts: 3 of "));
  }

  @Test
  void counterWithoutTheStorePassesWithANote() throws Exception {
    Part inMemory = Parts.find().get("4").with(Map.of("glomers.durability", "memory"));
    PartResult result = check("4", Wiring.of(inMemory, Counter.class));

    assertThat(labelOf(result)).isEqualTo("PASSED");
    assertThat(((PartResult.Passed) result).caveats())
        .singleElement()
        .asString()
        .contains("seq-kv");
  }

  @Test
  void idsThatMaelstromCannotSortFailThePart() throws Exception {
    PartResult result =
        check(
            "2",
            node ->
                (cluster, on) ->
                    on.request(
                        Generate.class,
                        unused ->
                            new GenerateOk(
                                Json.of(Map.of("random", node.scheduler().random().nextLong())))));

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(textOf(result)).contains("Maelstrom does not pass", "JSON object");
  }

  /** Runs correct nodes, except in the tests for which the simulator is to give up. */
  private PartResult checkWithoutVerdictOn(Predicate<OfficialTest> givesUp) throws Exception {
    NodesUnderTest.Simulated nodes =
        (part, test) -> {
          if (givesUp.test(test)) {
            throw new CannotSimulateException("a node needs too much memory");
          }
          return Simulation.of(part, test);
        };
    return FactoryNodes.check(TestSpec.of("1").build(), nodes, directory);
  }

  @Test
  void harderTestWithoutAVerdictKeepsTheOfficialPass() throws Exception {
    PartResult result = checkWithoutVerdictOn(test -> test.clients() > 1);

    assertThat(labelOf(result)).isEqualTo("PASSED");
    assertThat(((PartResult.Passed) result).caveats())
        .singleElement()
        .asString()
        .contains("more clients", "too much memory");
  }

  @Test
  @Tag("long")
  void failureOfOneHarderTestDoesNotStopTheOthers() throws Exception {
    FactoryNodes withoutRetries =
        new FactoryNodes(node -> new BatchesWithoutRetries(node, Duration.ofSeconds(1), 1));
    List<Integer> clientCounts = new ArrayList<>();
    NodesUnderTest.Simulated observed =
        (part, test) -> {
          clientCounts.add(test.clients());
          return withoutRetries.simulation(part, test);
        };

    assertThat(summaryOf(FactoryNodes.check(TestSpec.of("3e").build(), observed, directory)))
        .contains("with partitions");
    assertThat(clientCounts).contains(4 * 25);
  }

  @Test
  void officialTestWithoutAVerdictIsNoPass() {
    assertThatThrownBy(() -> checkWithoutVerdictOn(test -> test.timeLimit() > 1))
        .isInstanceOf(CannotSimulateException.class);
  }

  @Test
  void undecidedCheckMakesThePartInconclusiveAsInSimulate() throws Exception {
    NodesUnderTest.Simulated cutShort =
        (part, test) -> Simulation.of(part, test).until(Duration.ofMillis(1500).toNanos());
    PartResult result = FactoryNodes.check(TestSpec.of("1").build(), cutShort, directory);

    assertThat(labelOf(result)).isEqualTo("INCONCLUSIVE");
    assertThat(((PartResult.Passed) result).caveats())
        .singleElement()
        .asString()
        .startsWith("not checked: the rest of the run");
  }

  @Test
  void raceThatABusyMachineExposesFailsThePart() throws Exception {
    PartResult result = check("2", node -> idsUnderALease(node, /* leaseMillis= */ 20));

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(summaryOf(result)).contains("busy machine");
  }

  @Test
  @Tag("long")
  void raceThatNeedsAVerySlowStoreStaysAWeakness() throws Exception {
    PartResult result = check("2", node -> idsUnderALease(node, /* leaseMillis= */ 200));

    assertThat(labelOf(result)).isEqualTo("WEAK");
    assertThat(summaryOf(result)).contains("slow stores");
  }

  /** Issues random IDs, but always the same ID if a write and a short wait outlast a lease. */
  private static Challenge idsUnderALease(Collaborators node, int leaseMillis) {
    Scheduler scheduler = node.scheduler();
    return (cluster, on) ->
        on.request(
            Generate.class,
            request -> {
              Instant expiry = scheduler.wallClock().plusMillis(leaseMillis);
              CompletableFuture<Void> waited = new CompletableFuture<>();
              scheduler.after(Duration.ofMillis(1), () -> waited.complete(null));
              return node.store("lin-kv")
                  .write("lease", 1)
                  .thenCompose(unused -> waited)
                  .thenApply(
                      unused ->
                          scheduler.wallClock().isAfter(expiry) ? 0 : scheduler.random().nextLong())
                  .thenApply(id -> new GenerateOk(Json.of(id)));
            });
  }

  @ParameterizedTest
  @CsvSource({"1000000, WEAK, invariant:", "200, FAILED, duplicate:"})
  void brokenInvariantIsAWeaknessThatHidesNoFailure(int period, String verdict, String kind)
      throws Exception {
    PartResult result = check("2", node -> new IdsWithFalseInvariant(period));

    assertThat(labelOf(result)).isEqualTo(verdict);
    assertThat(textOf(result)).startsWith(kind);
  }

  /** Issues IDs that repeat with a period, and wrongly states that it issues none. */
  private static final class IdsWithFalseInvariant implements Challenge, Observed {
    private final int period;
    private int count;

    IdsWithFalseInvariant(int period) {
      this.period = period;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Generate.class,
          unused -> new GenerateOk(Json.of(cluster.self() + "-" + (count++ % period))));
    }

    @Override
    public void invariants(Invariants always) {
      always.holds("no ID is issued", count == 0);
    }
  }

  @Test
  void passSaysWhatItRestsOn() throws Exception {
    PartResult.Passed pass =
        (PartResult.Passed)
            check(
                "3c",
                correct(
                    CorrectNodes.all().stream()
                        .filter(node -> node.parts().contains("3c"))
                        .findFirst()
                        .orElseThrow()
                        .name()));

    assertThat(pass.basis())
        .matches("\\d+ runs, 3[01] of them official, with partitions of up to 2\\d s");
  }

  @Test
  @Tag("long")
  void exceededLimitCitesSourceLines() throws Exception {
    PartResult result = check("3e", Wiring.of(Parts.find().get("3e"), FloodingBroadcast.class));

    assertThat(textOf(result)).contains("limit", "FloodingBroadcast.java:");
  }

  private static CompletionStage<GenerateOk> retryCasOfMissingKey(KvClient store) {
    return store
        .cas("missing", 0, 1)
        .thenApply(done -> new GenerateOk(Json.of(1)))
        .exceptionallyCompose(failure -> retryCasOfMissingKey(store));
  }

  @Test
  @Tag("long")
  void endlessRetriesFailWithACommand() throws Exception {
    PartResult result =
        check(
            "2",
            node ->
                (cluster, on) ->
                    on.request(
                        Generate.class,
                        request ->
                            retryCasOfMissingKey(
                                new KvClient("seq-kv", node.bus(), node.scheduler()))));

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(result.finding().orElseThrow().report().replayCommand()).contains("--jitter");
  }

  @Test
  @Tag("long")
  void valuesThatCirculateFailThePartWithTheMessagesOfTheLoop() throws Exception {
    PartResult result = check("3b", BroadcastHabits.forwardingEverything());

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(textOf(result))
        .containsSubsequence("without end", "broadcast message=", "gossip", "gossip", "gossip");
  }
}
