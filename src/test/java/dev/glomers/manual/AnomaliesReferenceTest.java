package dev.glomers.manual;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.HistoryExample;
import dev.glomers.simulation.evidence.ProtocolViolation.NotReadingStdin;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.world.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Keeps the manual's list of anomalies true. To document a new kind, copy an entry of the page and
 * name the workload in the example's opening fence; {@link HistoryExample} describes the notation.
 */
@ResourceLock("child processes")
class AnomaliesReferenceTest {
  private static final String PAGE = "reference/anomalies.md";

  @Test
  void pageListsEveryKindThatTheCodeCanReport() throws IOException {
    Set<String> undocumented = new TreeSet<>(ReportableKinds.find());
    documentedKinds().forEach(undocumented::remove);
    assertThat(undocumented)
        .as("kinds that %s lacks; add any that is not a kind to ReportableKinds.OTHER_WORDS", PAGE)
        .isEmpty();
  }

  @Test
  void pageListsNoKindThatTheCodeCannotReport() throws IOException {
    Set<String> obsolete = new TreeSet<>(documentedKinds());
    obsolete.removeAll(ReportableKinds.find());
    assertThat(obsolete).as("kinds in %s that the code does not report", PAGE).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("entries")
  void exampleCausesItsAnomalyAndMaelstromChecksItAsThePageSays(AnomalyEntry entry)
      throws IOException {
    List<Anomaly> anomalies = runExample(entry);
    assertThat(anomalies)
        .extracting(Anomaly::kind)
        .as("the anomalies of the example for %s", entry)
        .contains(entry.exampleKind());
    assertThat(anomalies)
        .filteredOn(anomaly -> anomaly.kind().equals(entry.exampleKind()))
        .extracting(anomaly -> !anomaly.beyondMaelstrom())
        .as("whether Maelstrom checks %s", entry)
        .containsOnly(entry.checkedByMaelstrom());
  }

  @Test
  void tableOfConsistencyModelsIsUpToDate() throws IOException {
    new GeneratedSection(PAGE, "consistency-models")
        .assertIsUpToDate(ConsistencyModelTable.generate(documentedKinds()));
  }

  @Test
  void pageListsExactlyTheChecksThatARunCanSkip() throws IOException {
    List<SkippedCheck> checks = new ArrayList<>(List.of(SkippedCheck.Simple.values()));
    checks.add(new SkippedCheck.EndedEarly(1));
    checks.add(new SkippedCheck.MachineOverloaded(1));
    checks.add(new SkippedCheck.NoSuccess("", SkippedCheck.Excuse.FAULTS));
    checks.add(new SkippedCheck.SearchTooLarge(1, 1, ""));
    assertThat(SkippedCheck.class.getPermittedSubclasses())
        .as("this test needs a sample of each type of skipped check")
        .allMatch(
            type -> type == SkippedCheck.Text.class || checks.stream().anyMatch(type::isInstance));

    Set<String> names =
        checks.stream()
            .map(check -> check.description().replaceFirst(":.*", "").replace("1", "N"))
            .collect(toSet());
    assertThat(Pattern.compile("(?m)^- \\*\\*(.+?)\\*\\*:").matcher(readPage()).results())
        .extracting(item -> item.group(1))
        .as("the list 'Not checked' in %s", PAGE)
        .containsExactlyInAnyOrderElementsOf(names);
  }

  private static List<Anomaly> runExample(AnomalyEntry entry) throws IOException {
    return switch (entry.exampleType()) {
      case "process" -> ProcessExample.run("echo", entry.example());
      case "process broadcast" -> ProcessExample.run("broadcast", entry.example());
      case "node" -> NodeExample.run(entry.example());
      case "handler" -> HandlerExample.run(entry.example());
      case "report" -> List.of(deafNodeWithReport(entry.example()));
      default -> HistoryExample.run(entry.exampleType(), entry.example());
    };
  }

  /** A real process would have to leave an eighth of the heap unread, so none is started. */
  private static Anomaly deafNodeWithReport(List<String> report) {
    Anomaly anomaly = new Violation(new NotReadingStdin("n0", 512 << 20, List.of())).anomaly();
    assertThat(report).containsExactly(anomaly.evidence().summary());
    return anomaly;
  }

  private static List<String> documentedKinds() throws IOException {
    return entries().stream().flatMap(entry -> entry.kinds().stream()).distinct().toList();
  }

  static List<AnomalyEntry> entries() throws IOException {
    return AnomalyEntry.allOf(readPage());
  }

  private static String readPage() throws IOException {
    return Files.readString(Path.of("src/docs", PAGE)).replace("\r\n", "\n");
  }
}
