package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.BroadcastBug;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.LogBug;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.world.Violation;
import dev.glomers.workload.Runs;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExplainerTest {
  private static Explanation explain(Bug bug, OfficialTest.Builder test) {
    return Explainer.explain(bug.simulation(test.build()), 1, bug.limits()).orElseThrow();
  }

  private static List<String> texts(Explanation explanation) {
    return explanation.rows().stream().map(Row::text).toList();
  }

  @Test
  void validRunWithinTheLimitsHasNoExplanation() {
    Bug bug = BroadcastBug.GOSSIPS_ONCE;
    OfficialTest test = bug.test().but().nemesis(List.of()).timeLimit(1).build();

    assertThat(Explainer.explain(bug.simulation(test), 1, Figures.NONE)).isEmpty();
  }

  @Test
  void limitOfNoMessagesIsExplainedEvenIfNoServerSentOne() {
    Bug bug = BroadcastBug.GOSSIPS_ONCE;
    OfficialTest test = bug.test().but().nodeCount(1).nemesis(List.of()).timeLimit(1).build();
    Figures limits = new Figures(Map.of(Figures.Figure.MSGS_PER_OP, 0.0));

    Explanation explanation = Explainer.explain(bug.simulation(test), 1, limits).orElseThrow();

    assertThat(explanation.headline().kind()).isEqualTo(Explainer.LIMIT);
  }

  @Test
  void longerRunHasTheSameFactsAndNoMoreRows() {
    Bug bug = LogBug.LOG_COUNTS_PER_NODE;
    Explanation shorter = explain(bug, bug.test().but().timeLimit(2));

    Explanation longer = explain(bug, bug.test().but().timeLimit(6));

    assertThat(longer.factKinds()).isNotEmpty().isEqualTo(shorter.factKinds());
    assertThat(longer.rows()).hasSameSizeAs(shorter.rows());
  }

  @Test
  void lateMessageSaysWhyItWasLate() {
    Bug bug = CounterBug.COUNTER_WRITES_BACK_ITS_READS;
    OfficialTest test = bug.test().but().nemesis(List.of()).timeLimit(3).build();

    assertThat(textsOfSeveralSeeds(bug, test.but().latency(1000).latencyDist("exponential")))
        .anyMatch(text -> text.endsWith("only now: the network queued it behind a slower message"));
    assertThat(textsOfSeveralSeeds(bug, test.but().with(TestOption.JITTER, 100)))
        .anyMatch(text -> text.endsWith("only now: jitter held it back"));
    assertThat(
            textsOfSeveralSeeds(bug, test.but().latency(0).rate(100).with(TestOption.STALLS, 100)))
        .anyMatch(text -> text.endsWith("only now: its sender stalled"));
  }

  /** A short delay is shown only if it reorders the rows, which it does not in every run. */
  private static List<String> textsOfSeveralSeeds(Bug bug, OfficialTest.Builder test) {
    Simulation simulation = bug.simulation(test.timeLimit(1).build());
    return IntStream.rangeClosed(1, 10)
        .boxed()
        .flatMap(seed -> Explainer.explain(simulation, seed, bug.limits()).stream())
        .flatMap(explanation -> texts(explanation).stream())
        .toList();
  }

  @Test
  void ordinaryLatencyAddsNoRow() {
    Bug bug = CounterBug.COUNTER_WRITES_BACK_ITS_READS;

    assertThat(explain(bug, bug.test().but().timeLimit(3).latency(100)).rows())
        .isNotEmpty()
        .noneMatch(Row.Note.class::isInstance);
  }

  /** One add and one stale read lose an add too, but they would hide the missing cas. */
  @Test
  void shrunkRunKeepsTheFactsOfTheWholeRun() {
    Bug bug = CounterBug.COUNTER_WRITES_BACK_ITS_READS;
    Simulation simulation = bug.simulation(bug.test().but().timeLimit(2).rate(10).build());
    Explanation whole = Explainer.explain(simulation, 1, Figures.NONE).orElseThrow();

    Shrinker.Failure shrunk = Runs.shrink(simulation, 1);

    assertThat(whole.factKinds()).contains(Fact.Kind.OVERWRITE);
    assertThat(shrunk.explanation().factKinds()).containsAll(whole.factKinds());
    assertThat(shrunk.run().plan().orElseThrow().operations()).hasSizeLessThan(6);
  }

  /** Without latency, this node's retries would keep the virtual clock from advancing. */
  @Test
  void shrinkerAbandonsACandidateThatNeverEnds() {
    Bug bug = CounterBug.COUNTER_NEVER_CREATES_KEY;
    Simulation simulation =
        bug.simulation(bug.test().but().timeLimit(1).rate(2).nodeCount(1).build());

    Shrinker.Failure shrunk = Runs.shrink(simulation, 1);

    assertThat(shrunk.test().latency()).isPositive();
  }

  @Test
  void droppedMessageAppearsBetweenTheStartAndTheEndOfItsPartition() {
    Bug bug = BroadcastBug.GOSSIPS_ONCE;

    assertThat(String.join("\n", texts(explain(bug, bug.test().but()))))
        .containsSubsequence("partition: ", "gossip", "DROPPED (1)", "partition ends", "read_ok");
  }

  @Test
  void lostCommitShowsTheCommitItsCopyAndTheListing() {
    Bug bug = LogBug.OWNED_LOG_RENAMES_COMMIT_FIELD;

    assertThat(texts(explain(bug, bug.test().but())))
        .anyMatch(row -> row.matches("c\\d+ → n\\d commit_offsets .*"))
        .anyMatch(row -> row.matches("n\\d → n\\d .*commit.*"))
        .anyMatch(row -> row.matches("n\\d → c\\d+ list_committed_offsets_ok .*"));
  }

  /** The node has received the right total, and its handler of the gossip has dropped it. */
  @Test
  void wrongReadShowsTheLastMessageThatItsNodeReceivedFromAPeer() {
    Bug bug = CounterBug.COUNTER_MERGES_FALLING_TOTALS;
    Simulation simulation = bug.simulation(bug.test().but().rate(2).build());

    Shrinker.Failure shrunk = Runs.shrink(simulation, 1);

    assertThat(String.join("\n", texts(shrunk.explanation())))
        .containsPattern("→ (n\\d) gossip state=\\{\"n\\d\":-\\d+}\nc\\d+ → \\1 read");
  }

  @Test
  void onlyAViolationOfTheProtocolIsCalledACause() {
    Bug malformed = BroadcastBug.EXTRA_FIELD_IN_REPLY;
    Bug silent = BroadcastBug.IGNORES_READS;

    assertThat(explain(malformed, malformed.test().but().timeLimit(1)).headline().isCause())
        .isTrue();
    assertThat(explain(silent, silent.test().but().timeLimit(1)).headline().isCause()).isFalse();
  }

  @Test
  void nodeThatHasSentMessagesGetsNoAdviceAboutFlushing() {
    Bug bug = BroadcastBug.NEVER_GOSSIPS;
    Transcript transcript = new Transcript();
    Run run = bug.simulation(bug.test().but().timeLimit(1).build()).run(1, transcript);
    Run timedOut =
        run.with(
            new Violation(new ProtocolViolation.InitTimedOut("n0", 10, "", false, List.of()))
                .anomaly());

    assertThat(Explainer.explain(timedOut, transcript, Figures.NONE).orElseThrow().hint())
        .doesNotContain("flush");
    assertThat(Explainer.explain(timedOut, new Transcript(), Figures.NONE).orElseThrow().hint())
        .contains("flush");
  }
}
