package dev.glomers.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.diagnosis.Cause;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.workload.Anomaly;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnomalyPrinterTest {
  private final StringWriter output = new StringWriter();
  private final PrintWriter out = new PrintWriter(output);

  private static Anomaly cycle(String kind) {
    return new Anomaly(kind, "a cycle:\n    T1 precedes T2\n    T2 precedes T1");
  }

  private static List<Cause> causeWithEvidence(String... evidence) {
    return List.of(new Cause("G0", Mistake.UNPROVEN, "An observation.", "", List.of(evidence)));
  }

  @Test
  void causeIsFollowedByAFewKindsOfWhichOnlyTheFirstHasDetails() {
    List<Anomaly> anomalies =
        Stream.of("G0", "G0", "G1a", "G1b", "G1c", "G2").map(AnomalyPrinterTest::cycle).toList();
    AnomalyPrinter.printAfterCauses(anomalies, causeWithEvidence(), out);
    assertThat(output.toString().lines())
        .containsExactly(
            "  G0: a cycle:",
            "      T1 precedes T2",
            "      T2 precedes T1",
            "  G1a: a cycle",
            "  G1b: a cycle",
            "  also found: G1c, G2");
  }

  @Test
  void detailsThatTheCauseShowedAreNotRepeated() {
    List<Cause> causes = causeWithEvidence("T1 precedes T2", "T2 precedes T1");
    AnomalyPrinter.printAfterCauses(List.of(cycle("G0")), causes, out);
    assertThat(output.toString().lines()).containsExactly("  G0: a cycle");
  }
}
