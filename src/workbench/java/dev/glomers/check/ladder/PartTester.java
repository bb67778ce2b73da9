package dev.glomers.check.ladder;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  /** Returns a tester that keeps the files of its findings in another directory. */
  default PartTester withFilesIn(CacheDirectory directory) {
    return this;
  }

  /** Gives the nodes of some parts a {@link SmokeTest}, and returns the parts that fail. */
  default Set<Part> findBroken(Map<Part, NodesUnderTest> nodesByPart) throws IOException {
    return SmokeTest.findFailing(nodesByPart);
  }

  /** Finds out how the nodes react to the requests of some parts. */
  default WorkloadDetector.Reactions probe(NodesUnderTest nodes, List<Part> parts)
      throws IOException {
    try (Progress progress = Progress.start("detecting workloads")) {
      progress.show("sending a request of each challenge");
      return WorkloadDetector.reactionsOf(
          adjustment -> nodes.runner(parts.get(0), adjustment), parts);
    }
  }
}
