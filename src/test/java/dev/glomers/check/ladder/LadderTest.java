package dev.glomers.check.ladder;

import static dev.glomers.check.ladder.FactoryNodes.labelOf;
import static dev.glomers.check.ladder.FactoryNodes.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.nodes.Budget;
import dev.glomers.session.nodes.SimulatedBeans;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.workload.freedom.CorrectNode;
import dev.glomers.workload.freedom.CorrectNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the ladder passes the textbook solutions, and catches planted bugs. */
class LadderTest {
  /** Sends each delta until it is acknowledged, and counts a repeated delta again. */
  private static final class DeltaCounter implements Challenge {
    record Add(long delta) {}

    record AddOk() {}

    record Delta(long delta) {}

    record DeltaOk() {}

    record Read() {}

    record ReadOk(long value) {}

    private final MessageBus bus;
    private long sum;

    DeltaCounter(MessageBus bus) {
      this.bus = bus;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Add.class,
          add -> {
            sum += add.delta();
            cluster.peers().forEach(peer -> send(peer, new Delta(add.delta())));
            return new AddOk();
          });
      on.request(
          Delta.class,
          delta -> {
            sum += delta.delta();
            return new DeltaOk();
          });
      on.request(Read.class, read -> new ReadOk(sum));
    }

    private void send(String peer, Delta delta) {
      var unused =
          bus.request(peer, delta, DeltaOk.class)
              .whenComplete(
                  (reply, failure) -> {
                    if (failure != null) {
                      send(peer, delta);
                    }
                  });
    }
  }

  static List<String> parts() {
    return Course.lessons().stream().map(Lesson::number).toList();
  }

  @TempDir Path directory;

  private PartResult check(String number, String solution) throws Exception {
    TestSpec spec = TestSpec.of(number).properties(Map.of(Solution.PROPERTY, solution)).build();
    return FactoryNodes.check(spec, new SimulatedBeans(), directory);
  }

  @ParameterizedTest
  @MethodSource("parts")
  void smallTestsAndDrawnConditionsAskNoMoreThanTheOfficialTest(String number) {
    Ladder ladder = new Ladder(Parts.find().get(number));
    OfficialTest official = ladder.official().get(ladder.official().size() - 1).test();

    List<Trial> trials = new ArrayList<>(ladder.small());
    LongStream.range(1, 200).forEach(round -> trials.addAll(ladder.conditions().round(round)));

    assertThat(trials.stream().map(Trial::test))
        .allMatch(test -> test.nodeCount() <= official.nodeCount())
        .allMatch(test -> test.clients() <= official.clients())
        .allMatch(test -> test.rate() <= official.rate())
        .allMatch(test -> test.timeLimit() <= official.timeLimit())
        .allMatch(test -> official.nemesis().containsAll(test.nemesis()));
  }

  @ParameterizedTest
  @MethodSource("parts")
  @Tag("long")
  void bothSolutionsPassWithoutAWeakness(String number) throws Exception {
    assertThat(labelOf(check(number, "textbook"))).isEqualTo("PASSED");
    assertThat(labelOf(check(number, "tuned"))).isEqualTo("PASSED");
  }

  @ParameterizedTest
  @MethodSource("parts")
  void drawnConditionsBlockNeitherSolution(String number) {
    for (String solution : List.of("textbook", "tuned")) {
      Part part = Parts.find().get(number).with(Map.of(Solution.PROPERTY, solution));
      CorrectNodesTest.assertNeverBlocked(new SimulatedBeans(), part);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3c", "3d", "4", "6b", "6c"})
  void firstLongPartitionIsolatesANodeUntilTheTimeLimit(String number) {
    Part part = Parts.find().get(number).with(Map.of(Solution.PROPERTY, "textbook"));
    Trial trial = new Ladder(part).conditions().longPartition().get(0);
    Transcript transcript = new Transcript();

    Simulation.of(part, trial.test()).run(trial.seed(), transcript);

    List<Transcript.FaultEvent> events = transcript.faultEvents();

    assertThat(events.get(0).blockedSenders().values())
        .anyMatch(senders -> senders.size() == trial.test().nodeCount() - 1);
    assertThat(Duration.ofNanos(events.get(1).timeNanos() - events.get(0).timeNanos()))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(20));
  }

  @ParameterizedTest
  @CsvSource({
    "2, textbook-counting-ids",
    "3b, textbook-local-broadcast",
    "3c, textbook-flooding",
    "4, textbook-read-write-counter",
    "4, textbook-cas-counter",
    "5b, textbook-local-log",
    "6b, textbook-local-txn"
  })
  void smallTestCatchesThePreviousStepOfTheCourse(String number, String solution) throws Exception {
    PartResult result = check(number, solution);

    assertThat(labelOf(result)).isEqualTo("FAILED");
    assertThat(summaryOf(result)).startsWith("a small test");
  }

  /** The official test passes the solution of 6b, although that is not read committed. */
  @Test
  @Tag("long")
  void jitterExposesWritesThatReplicateOneByOne() throws Exception {
    assertThat(labelOf(check("6c", "textbook-replicated-txn"))).isEqualTo("FAILED");
  }

  /** The command of a trial runs each official test of the part with the trial's options. */
  @ParameterizedTest
  @MethodSource("parts")
  void commandOfATrialRepeatsItAndNothingStricter(String number) {
    Part part = Parts.find().get(number);
    Ladder ladder = new Ladder(part);
    Transcript transcript = new Transcript();
    Simulation.of(
            Parts.find().get("4"), Parts.find().get("4").tests().get(0).but().timeLimit(1).build())
        .run(1, transcript);
    List<Trial> trials = new ArrayList<>(ladder.small());
    trials.addAll(new HarderTests(ladder).trials(transcript));

    for (Trial trial : trials) {
      TestSpec spec = TestSpec.of(number).optionsOf(trial.test(), part.tests()).build();
      assertThat(TestCase.allOf(ReplayCommand.parse(ReplayCommand.format(spec)), part))
          .extracting(testCase -> testCase.test().options())
          .containsOnly(trial.test().options());
    }
  }

  @Test
  @Tag("long")
  void longestRunOnABusyMachineLetsAChainOfReadsFinish() {
    Ladder ladder = new Ladder(Parts.find().get("5b"));
    Trial longest =
        LongStream.range(100, 200)
            .boxed()
            .flatMap(round -> ladder.conditions().round(round).stream())
            .filter(trial -> trial.kind() == TrialKind.BUSY_MACHINE)
            .max(Comparator.comparingInt(trial -> trial.test().timeLimit()))
            .orElseThrow();
    CorrectNode node =
        CorrectNodes.all().stream()
            .filter(each -> each.name().equals("kafka-sequential-reads"))
            .findFirst()
            .orElseThrow();

    assertThat(Simulation.of(longest.test(), node.nodes()).run(longest.seed()).anomalies())
        .isEmpty();
  }

  @Test
  void nodesThatExchangeNoMessagesAreStillSearchedForRaces() {
    Ladder ladder =
        new Ladder(Parts.find().get("5a"), /* isSimulated= */ true, /* canBePreempted= */ true);
    Search search = new Search(ladder, Budget.OF_MODULES, Duration.ZERO);

    search.beginLaterRounds();

    assertThat(ladder.conditions().round(2))
        .filteredOn(search::hasBudgetFor)
        .flatMap(trial -> trial.test().nemesis())
        .containsExactly("interleaving");
  }

  @Test
  void messageLossExposesARetryThatIsAppliedTwice() {
    Ladder ladder = new Ladder(Parts.find().get("4"));
    Simulation simulation =
        Simulation.of(ladder.brief().test(), node -> new DeltaCounter(node.bus()));
    Transcript withoutFaults = new Transcript();
    assertThat(simulation.run(1, withoutFaults).anomalies()).isEmpty();

    assertThat(new HarderTests(ladder).trials(withoutFaults))
        .filteredOn(trial -> !simulation.testing(trial.test()).run(trial.seed()).valid())
        .extracting(Trial::description)
        .contains("a test with message loss");
  }
}
