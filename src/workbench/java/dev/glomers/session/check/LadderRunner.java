package dev.glomers.session.check;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.session.TestRunner;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The runner of the real command, which takes the nodes up the {@link Ladder} of each part.
 *
 * @param searchTime how long to search the {@link Conditions} of each part at least
 */
record LadderRunner(FindingFiles files, Duration searchTime) implements PartTester {
  @Override
  public PartResult test(TestSpec spec, Part part, NodesUnderTest nodes) throws IOException {
    ProvisionalEvidence evidence = new ProvisionalEvidence(part, System.err::println);
    try (TrialRunner trials = new TrialRunner(spec, part, nodes);
        TrialSchedule schedule =
            trials.isSimulated()
                ? TrialSchedule.onDemand(trials)
                : new OverlappingSchedule(trials, evidence)) {
      return new LadderClimb(
              part, trials, schedule, new FailureExplainer(part, trials, files), searchTime)
          .check();
    }
  }

  @Override
  public List<Part> probe(NodesUnderTest nodes, List<Part> parts) throws IOException {
    try (Progress progress = Progress.start("looking for programs")) {
      progress.show("sending a request of each challenge");
      TestRunner runner = (test, seed, trace) -> nodes.run(parts.get(0), test, seed, trace);
      return WorkloadDetector.implementedParts(runner, parts);
    }
  }
}
