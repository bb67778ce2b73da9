package dev.glomers.simulation.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.manual.GeneratedSection;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the table of the manual's page of faults, and checks the numbers in its text. */
class FaultsReferenceTest {
  private static final String PAGE = "reference/faults.md";

  @Test
  void tableOfFaultsIsUpToDate() throws IOException {
    StringBuilder table = new StringBuilder("| Fault | Effect | Nodes | Maelstrom |\n");
    table.append("| --- | --- | --- | --- |\n");
    for (Fault fault : Fault.values()) {
      table.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(fault.id(), fault.description(), nodesOf(fault), maelstromAnswer(fault)));
    }
    new GeneratedSection(PAGE, "faults").assertIsUpToDate(table.toString());
  }

  private static String nodesOf(Fault fault) {
    List<String> nodes =
        Stream.of(NodeKind.values())
            .filter(fault::worksOn)
            .map(FaultsReferenceTest::label)
            .toList();
    return nodes.size() == NodeKind.ALL.size() ? "all" : String.join(", ", nodes);
  }

  private static String label(NodeKind nodes) {
    return switch (nodes) {
      case JAVA -> "Java";
      case PREEMPTIBLE_MODULE -> "Go, Rust";
      case OTHER_MODULE -> "WebAssembly";
      case PROCESS -> "process";
    };
  }

  private static String maelstromAnswer(Fault fault) {
    return switch (fault.inMaelstrom()) {
      case YES -> "yes";
      case IN_DEVELOPMENT -> "after 0.2.4";
      case NO -> "no";
    };
  }

  @Test
  void textStatesTheProbabilitiesAndTheRangeOfDelays() throws IOException {
    List<String> percentages =
        Injection.PROBABILITIES.stream().map(p -> Figures.format(100 * p)).toList();
    int last = percentages.size() - 1;
    assertThat(GeneratedSection.readPage(PAGE))
        .contains(
            String.join(", ", percentages.subList(0, last)) + " or " + percentages.get(last) + "%",
            "from " + Injection.MIN_DELAY_MILLIS + " to " + Injection.MAX_DELAY_MILLIS + " ms");
  }

  @Test
  void scheduleStatesTheDefaultIntervalAndRecoveryTime() throws IOException {
    OfficialTest defaults = OfficialTest.of("echo").build();
    assertThat(GeneratedSection.readPage(PAGE))
        .contains(
            "`--nemesis-interval` (default: %s s)"
                .formatted(Figures.format(defaults.nemesisInterval())),
            "`--recovery` seconds (default: %s)"
                .formatted(Figures.format(defaults.get(TestOption.RECOVERY))));
  }
}
