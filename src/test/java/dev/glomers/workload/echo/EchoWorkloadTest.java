package dev.glomers.workload.echo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.workload.Runs;
import org.junit.jupiter.api.Test;

/** Tests that the checker accepts a correct echo node. {@link EchoBugs} has the broken nodes. */
class EchoWorkloadTest {
  @Test
  void echoSolutionHasNoAnomalies() {
    assertThat(Runs.run("echo", 1, 10, unused -> new Echo()).anomalies()).isEmpty();
  }
}
