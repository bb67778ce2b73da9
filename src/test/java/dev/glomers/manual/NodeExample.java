package dev.glomers.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.DeterminismRuns;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import dev.glomers.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** A node whose source contains the examples that are lines of Java. It has both of their bugs. */
final class NodeExample implements Challenge, Observed {
  private static final Path SOURCE = Path.of("src/test/java/dev/glomers/manual/NodeExample.java");

  private int balance = 1;

  record Generate() {}

  record GenerateOk(String id) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Generate.class, request -> new GenerateOk(UUID.randomUUID().toString()));
  }

  @Override
  public void invariants(Invariants always) {
    always.holds("the balance is not negative", balance >= 0);
    balance--; // This method runs after every event, so the third event breaks the invariant.
  }

  /** Asserts that this node contains the example's lines, and simulates the node. */
  static List<Anomaly> run(List<String> lines) throws IOException {
    assertThat(Files.readString(SOURCE)).as("the source of %s", SOURCE).contains(lines);
    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(1).rate(10).timeLimit(2).build();
    return DeterminismRuns.run(Simulation.of(test, node -> new NodeExample())).anomalies();
  }
}
