package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Row;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests beans under Maelstrom's kills and pauses. */
class DownNodeTest {
  private static final Part COUNTER = Parts.find().get("4-g-counter");
  private static final OfficialTest KILLED_COUNTER =
      COUNTER.tests().get(0).but().nemesis(List.of("kill")).build();

  /** Turns off the rule that withholds replies. */
  private record Unprotected(Challenge challenge) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      challenge.start(cluster, on);
    }

    @Override
    public boolean mayReplyLate() {
      return true;
    }
  }

  private static Simulation echo(OfficialTest test, String... interventions) {
    return Simulation.of(Parts.find().get("1-echo"), test)
        .with(Stream.of(interventions).map(Intervention::parse).toList());
  }

  @Test
  void counterThatAnswersRedeliveredRequestsFailsAndTheExplanationNamesTheRequest() {
    NodeFactory tuned = Wiring.nodeFactory(COUNTER);
    Simulation unprotected =
        Simulation.of(KILLED_COUNTER, node -> new Unprotected(tuned.create(node)));
    long seed =
        LongStream.rangeClosed(1, 100)
            .filter(each -> !unprotected.run(each).valid())
            .findFirst()
            .orElseThrow();

    Explanation explanation = Explainer.explain(unprotected, seed, Figures.NONE).orElseThrow();

    assertThat(explanation.headline().kind()).isEqualTo("late-answer");
    assertThat(explanation.headline().toString())
        .containsPattern("c\\d+'s (add|read), which was redelivered after the restart");
    assertThat(explanation.rows().stream().map(Row::text).toList().toString())
        .contains("n1, n2 are killed", "only now: it is redelivered");
    assertThat(explanation.hint()).contains("below the id of init");
    assertThat(Simulation.of(COUNTER, KILLED_COUNTER).run(seed).anomalies()).isEmpty();
  }

  @Test
  @Tag("long")
  void counterIsValidUnderKills() {
    assertThat(Tests.invalidRuns(Simulation.of(COUNTER, KILLED_COUNTER), 100)).isEmpty();
  }

  @Test
  void beanWithholdsALateInitOkAndServesRequestsAgain() {
    Run run =
        echo(Tests.of("echo", 1, 1, 20, 0), "3 kill n0", "4 start n0", "4 pause n0", "16 resume n0")
            .run(1);

    assertThat(run.anomalies()).isEmpty();
    assertThat(run.log())
        .anyMatch(line -> line.contains("did not reply to the init of its restart"))
        .anyMatch(line -> line.matches(".*withheld a reply.*\"init\".*"));
  }

  @Test
  void beanWithholdsTheRepliesToRequestsThatWaitedBehindAFullPipe() {
    OfficialTest test = Tests.of("echo", 1, 1000, 8, 0).but().concurrency("1000").build();

    Run run = echo(test, "2.5 pause n0", "9.5 resume n0").run(1);

    assertThat(run.anomalies()).isEmpty();
    assertThat(run.availability()).isLessThan(0.9);
  }

  @Test
  void outageExcusesATypeOfOperationThatHasNoProbe() {
    Part log = Parts.find().get("5a-kafka");
    OfficialTest test = log.tests().get(0).but().nemesis(List.of("kill", "pause")).build();

    // With this seed, the node is down for most of the test, and misses the only assign.
    Run run = Simulation.of(log, test).run(5730006);

    assertThat(run.anomalies()).isEmpty();
    assertThat(run.unchecked()).anyMatch(text -> text.contains("no assign succeeded"));
  }

  @Test
  void nodesThatResumeTogetherLoseNoneOfEachOthersMessages() {
    Part flooding = Parts.find().get("3b").with(Map.of("glomers.solution", "textbook-flooding"));
    List<Long> dropTimes = new ArrayList<>();
    List<Long> resumeTimes = new ArrayList<>();
    Trace trace =
        new Trace() {
          @Override
          public void dropped(long timeNanos, Packet packet, String reason) {
            dropTimes.add(timeNanos);
          }

          @Override
          public void faultEnded(long timeNanos, String fault) {
            resumeTimes.add(timeNanos);
          }
        };

    Simulation.of(flooding, Tests.of("broadcast", 5, 50, 8, 100, "pause")).run(2, trace);

    assertThat(dropTimes).doesNotContainAnyElementsOf(resumeTimes);
    assertThat(resumeTimes).isNotEmpty();
  }

  @Test
  void nemesisDrawsKillsWithAndWithoutABacklog() {
    OfficialTest test = Tests.of("echo", 1, 20, 100, 0, "kill").but().concurrency("100").build();
    List<Integer> backlogSizes = new ArrayList<>();
    Trace backlogs =
        new Trace() {
          private long startNanos;

          @Override
          public void changed(long timeNanos, String node, String transition) {
            if (transition.equals("killed")) {
              startNanos = timeNanos;
            } else {
              // Only a long outage is sure to have had messages.
              backlogSizes.add(timeNanos - startNanos > 1_000_000_000 ? 0 : Integer.MIN_VALUE);
              startNanos = timeNanos;
            }
          }

          @Override
          public void delivered(long timeNanos, Packet packet) {
            if (packet.dueNanos() < startNanos) {
              backlogSizes.add(backlogSizes.remove(backlogSizes.size() - 1) + 1);
            }
          }
        };

    echo(test).run(1, backlogs);

    assertThat(backlogSizes).contains(0, 10).allMatch(size -> size <= 10);
  }

  @Test
  void killsAndPausesShareATimerSoThatAFaultCanOutlastTwoIntervals() {
    OfficialTest test = Tests.of("echo", 1, 0.1, 100, 0, "kill", "pause");
    OfficialTest simple = test.but().with(TestOption.SIMPLE_OUTAGES, true).build();

    assertThat(longestKillSeconds(test)).isGreaterThan(2 * test.nemesisInterval());
    assertThat(longestKillSeconds(simple)).isLessThanOrEqualTo(2 * test.nemesisInterval());
  }

  private static double longestKillSeconds(OfficialTest test) {
    List<Long> durations = new ArrayList<>();
    Trace kills =
        new Trace() {
          private long startNanos;

          @Override
          public void faultStarted(long timeNanos, String fault, String description) {
            if (fault.equals("kill")) {
              startNanos = timeNanos;
            }
          }

          @Override
          public void faultEnded(long timeNanos, String fault) {
            // The last fault also waits for the operations in flight at the time limit.
            if (fault.equals("kill") && timeNanos < test.timeLimit() * 1e9) {
              durations.add(timeNanos - startNanos);
            }
          }
        };
    echo(test).run(1, kills);
    return durations.stream().mapToLong(Long::longValue).max().orElseThrow() / 1e9;
  }
}
