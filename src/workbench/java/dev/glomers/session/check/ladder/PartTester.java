package dev.glomers.session.check.ladder;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.session.TestRunner;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.util.List;

/**
 * Tests built nodes, one part at a time. Several threads may call it at the same time. Each method
 * throws a {@link dev.glomers.support.error.UserError} if the nodes cannot be judged.
 */
public interface PartTester {
  /**
   * Tests one part.
   *
   * @param spec names the part and its program, for the commands that repeat a run
   */
  PartResult test(TestSpec spec, Part part, NodesUnderTest nodes) throws IOException;

  /** Finds out how the nodes react to the requests of some parts. */
  default WorkloadDetector.Reactions probe(NodesUnderTest nodes, List<Part> parts)
      throws IOException {
    try (Progress progress = Progress.start("looking for programs")) {
      progress.show("sending a request of each challenge");
      TestRunner runner = (test, seed, trace) -> nodes.run(parts.get(0), test, seed, trace);
      return WorkloadDetector.reactionsOf(runner, parts);
    }
  }
}
