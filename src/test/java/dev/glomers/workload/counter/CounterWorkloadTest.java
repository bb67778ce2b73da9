package dev.glomers.workload.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.workload.Runs;
import org.junit.jupiter.api.Test;

class CounterWorkloadTest {
  @Test
  void correctCounterHasNoAnomaliesInEitherWorkload() {
    assertThat(run("g-counter", CorrectCounter::new).anomalies()).isEmpty();
    assertThat(run("pn-counter", CorrectCounter::new).anomalies()).isEmpty();
  }

  @Test
  void runReportsTheSumAndTheNumbersOfAddsAndFinalReads() {
    assertThat(run("g-counter", CorrectCounter::new).figures())
        .hasEntrySatisfying("sum", sum -> assertThat(sum.longValue()).isGreaterThan(500))
        .hasEntrySatisfying("adds", adds -> assertThat(adds.longValue()).isBetween(250L, 420L))
        .containsEntry("uncertain-adds", 0)
        .containsEntry("final-reads", 6);
  }

  @Test
  void addThatFailedWithAnIndefiniteErrorMayBeCountedOrDropped() {
    NodeFactory failingEveryTenthAdd =
        collaborators ->
            new CorrectCounter(collaborators) {
              private int addCount;

              @Override
              AddOk add(Add add) {
                if (++addCount % 20 != 0) {
                  super.add(add);
                }
                if (addCount % 10 == 0 && add.delta() != 0) {
                  throw new IllegalStateException("the add may or may not have been applied");
                }
                return new AddOk();
              }
            };
    assertThat(run("g-counter", failingEveryTenthAdd).anomalies()).isEmpty();
    assertThat(run("pn-counter", failingEveryTenthAdd).anomalies()).isEmpty();
  }

  @Test
  void lostAddAnomalyStatesTheValueReadAndTheExpectedSum() {
    Run run =
        run(
            "g-counter",
            collaborators ->
                new CorrectCounter(collaborators) {
                  @Override
                  ReadOk read() {
                    return new ReadOk(0);
                  }
                });
    assertThat(run.anomalies().get(0).toString())
        .matches("lost-add: n\\d's final read returned 0, but the acknowledged adds sum to \\d+");
  }

  private static Run run(String workload, NodeFactory nodes) {
    return Runs.run(workload, 3, 100, nodes);
  }
}
