package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.ReplyBug;
import dev.glomers.explanation.corpus.ReplyBug.Design;
import dev.glomers.explanation.corpus.ReplyBug.Mistake;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a bug in a node's replies is never blamed on a store or on a missing message. */
class HarmlessMessagesTest {
  private static final int SEED_COUNT = Suite.choose(1, 6);

  /** Small runs have the most coincidences, so the long profile also explains shrunk failures. */
  private static final int SHRINKING_STEPS = Suite.choose(0, 40);

  @ParameterizedTest
  @EnumSource
  void designIsCorrectWithoutAMistake(Design design) {
    assertThat(explainFailures(new ReplyBug(design, "", Mistake.NONE))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void factsAndHintAreOnlyAboutTheReply(Bug bug) {
    assertThat(explainFailures(bug))
        .isNotEmpty()
        .allSatisfy(
            explanation -> {
              assertThat(explanation.factKinds())
                  .isSubsetOf(Fact.Kind.VALUE_RECEIVED, Fact.Kind.UNANSWERED);
              assertThat(explanation.hint()).matches("|.* how it builds the reply\\.");
            });
  }

  static List<Bug> bugs() {
    List<Bug> bugs = new ArrayList<>();
    for (Design design :
        List.of(Design.LOCKED_SUM, Design.SUM_WITH_NONCE, Design.GOSSIPED_TOTALS)) {
      bugs.addAll(
          plant(
              design, "read", Mistake.ONE_LESS, Mistake.ONE_MORE, Mistake.ZERO, Mistake.NO_REPLY));
      bugs.addAll(plant(design, "add", Mistake.ERROR, Mistake.NO_REPLY));
    }
    for (Design design : List.of(Design.LOCKED_LOG, Design.SLOTS)) {
      bugs.addAll(
          plant(
              design, "send", Mistake.ONE_LESS, Mistake.ONE_MORE, Mistake.ZERO, Mistake.NO_REPLY));
      bugs.addAll(
          plant(
              design,
              "poll",
              Mistake.ONE_MORE,
              Mistake.FIRST_ELEMENT_OMITTED,
              Mistake.ERROR,
              Mistake.NO_REPLY));
    }
    for (Design design : List.of(Design.ABSENT_ZERO, Design.BITS)) {
      bugs.addAll(plant(design, "read", Mistake.ONE_MORE, Mistake.FIRST_ELEMENT_OMITTED));
      bugs.addAll(plant(design, "broadcast", Mistake.ERROR, Mistake.NO_REPLY));
    }
    return bugs;
  }

  private static List<ReplyBug> plant(Design design, String type, Mistake... mistakes) {
    return Stream.of(mistakes).map(mistake -> new ReplyBug(design, type, mistake)).toList();
  }

  private static List<Explanation> explainFailures(Bug bug) {
    Simulation simulation = bug.simulation(bug.test());
    List<Explanation> explanations = new ArrayList<>();
    for (long seed = 1; seed <= SEED_COUNT; seed++) {
      ExplainedRun whole = ExplainedRun.of(simulation, seed, bug.limits());
      whole.explanation().ifPresent(explanations::add);
      if (!whole.run().valid() && SHRINKING_STEPS > 0) {
        AtomicInteger steps = new AtomicInteger();
        String kind = whole.run().gravestAnomaly().kind();
        Shrinker.shrink(
                simulation,
                seed,
                kind,
                () -> steps.incrementAndGet() <= SHRINKING_STEPS,
                preview -> {})
            .ifPresent(failure -> explanations.add(failure.explanation()));
      }
    }
    return explanations;
  }
}
