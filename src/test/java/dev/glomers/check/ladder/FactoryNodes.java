package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.explanation.Explanation;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.nodes.Budget;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Nodes that a test creates itself, so that they can climb a part's {@link Ladder}.
 *
 * @param capsRate whether to lower the request rate of each test to {@link #CAPPED_RATE}
 */
public record FactoryNodes(NodeFactory factory, boolean capsRate)
    implements NodesUnderTest.Simulated {
  /** A tenth of the official request rate of parts 2, 5 and 6. */
  private static final double CAPPED_RATE = 100;

  /** Creates nodes whose request rate only the quick suite caps. */
  public FactoryNodes(NodeFactory factory) {
    this(factory, Suite.choose(true, false));
  }

  @Override
  public Simulation simulation(Part part, OfficialTest test) {
    double rate = capsRate ? Math.min(test.rate(), CAPPED_RATE) : test.rate();
    return Simulation.of(test.but().rate(rate).build(), factory).continuingAfterBrokenInvariant();
  }

  /** Checks these nodes as {@code glomers check} would, and saves a failure in a directory. */
  public PartResult check(String number, Path directory) throws IOException {
    return check(TestSpec.of(number).build(), this, directory);
  }

  /** Returns the anomaly that a check of these nodes explains, as a failure or as a weakness. */
  Anomaly explainedAnomaly(String number, Path directory) throws IOException {
    PartResult result = check(number, directory);
    Explanation.Headline headline =
        result.finding().orElseThrow().report().explanation().headline();
    Anomaly anomaly =
        AnomalyKinds.named(headline.kind()).toAnomaly(new Evidence.Text(headline.sentence()));
    assertThat(labelOf(result)).isEqualTo(anomaly.isWeakness() ? "WEAK" : "FAILED");
    return anomaly;
  }

  static PartResult check(TestSpec spec, NodesUnderTest nodes, Path directory) throws IOException {
    FindingFiles files = new FindingFiles(Optional.of(new CacheDirectory(directory)));
    Part part = PartSelector.select(spec).get(0);
    if (!(nodes instanceof NodesUnderTest.Simulated)) {
      return LadderClimb.tester(files, Duration.ZERO).test(spec, part, nodes);
    }
    try (TrialRunner runner = new TrialRunner(spec, part, nodes)) {
      FailureExplainer explainer = new FailureExplainer(part, runner, files);
      return climb(part, runner, TrialSchedule.onDemand(runner), explainer);
    }
  }

  /** Takes the nodes of a runner up the ladder of a part. */
  static PartResult climb(
      Part part, TrialRunner runner, TrialSchedule schedule, FailureExplainer explainer)
      throws IOException {
    LadderClimb climb = new LadderClimb(part, runner, schedule, explainer, searchOf(runner));
    return climb.toResult(climb.runTests());
  }

  /** Returns the command's search, with fewer official seeds unless the suite is exhaustive. */
  static Search searchOf(TrialRunner runner) {
    Budget full = runner.nodes().budget();
    long totalCost = Math.min(full.totalCost(), Suite.choose(120_000L, 300_000L, Long.MAX_VALUE));
    Budget budget =
        new Budget(
            totalCost,
            full.networkWork(),
            full.raceWork(),
            full.workPerNode(),
            full.maxIds(),
            full.stormLimit());
    return new Search(runner.ladder(), budget, Duration.ZERO);
  }

  /** Returns FAILED, WEAK or PASSED, as the table of the command would. */
  public static String labelOf(PartResult result) {
    return result instanceof PartResult.Passed pass && pass.isWeak()
        ? "WEAK"
        : result.verdict().name();
  }

  static String summaryOf(PartResult result) {
    return result.finding().orElseThrow().summary();
  }
}
