package dev.glomers.manual;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.check.ladder.BroadcastHabits;
import dev.glomers.check.ladder.IdHabits;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.SkippedCheck;
import dev.glomers.simulation.check.HistoryExample;
import dev.glomers.simulation.world.Violation;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.ProtocolViolation.NotReadingStdin;
import dev.glomers.workload.transaction.TransactionAnomalies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates the manual's page of anomalies from the catalogs, and runs an example of each kind
 * through the checkers.
 */
@ResourceLock("child processes")
class AnomaliesReferenceTest {
  private static final String PAGE = "reference/anomalies.md";

  @Test
  void listsOfKindsAreUpToDate() throws IOException {
    String lists =
        AnomalyKinds.catalogs().stream()
            .map(AnomaliesReferenceTest::section)
            .collect(joining("\n"));
    new GeneratedSection(PAGE, "kinds").assertIsUpToDate(lists);
  }

  /** Returns a catalog's title, and its kinds under the sources of their rules. */
  private static String section(AnomalyCatalog catalog) {
    Map<String, List<AnomalyKind>> kindsByHeading =
        catalog.kinds().stream()
            .sorted(Comparator.comparing(kind -> kind.basis() instanceof Basis.Advice))
            .collect(groupingBy(kind -> heading(kind.basis()), LinkedHashMap::new, toList()));
    StringBuilder section = new StringBuilder("## " + catalog.title() + "\n\n");
    kindsByHeading.forEach(
        (heading, kinds) -> section.append("- " + heading + "\n" + items(kinds)));
    return section.toString();
  }

  /** Omits the rule itself, which mirrors the meanings of its kinds and which a report quotes. */
  private static String heading(Basis basis) {
    String link = "([%s](%s))".formatted(basis.source().title(), basis.source().link());
    return basis instanceof Basis.Advice advice
        ? "**Weakness.** " + advice.leeway() + " " + link
        : "**Failure** " + link;
  }

  /** Returns a nested list of the kinds, in which kinds with the same meaning share an item. */
  private static String items(List<AnomalyKind> kinds) {
    Map<String, List<String>> namesByMeaning = new LinkedHashMap<>();
    for (AnomalyKind kind : kinds) {
      String meaning = kind.meaning() + maelstromNote(kind);
      // A shared item stands at the place of its last kind.
      List<String> names =
          Objects.requireNonNullElseGet(namesByMeaning.remove(meaning), ArrayList::new);
      names.add("`" + kind.name() + "`" + (kind.isCheckedByMaelstrom() ? "" : "†"));
      namesByMeaning.put(meaning, names);
    }
    return namesByMeaning.entrySet().stream()
        .map(item -> "  - %s: %s\n".formatted(String.join(", ", item.getValue()), item.getKey()))
        .collect(joining());
  }

  private static String maelstromNote(AnomalyKind kind) {
    return kind.maelstromNote().isEmpty()
        ? ""
        : " Maelstrom notices, " + kind.maelstromNote() + ".";
  }

  @Test
  void everyKindHasAnExample() throws IOException {
    Set<AnomalyKind> illustrated =
        examples().stream().flatMap(example -> example.kinds().stream()).collect(toSet());
    for (AnomalyCatalog catalog : AnomalyKinds.catalogs()) {
      assertThat(catalog.kinds())
          .as(
              "the kinds that need an example under '## %s' in %s",
              catalog.title(), AnomalyExample.FILE)
          .isSubsetOf(illustrated);
    }
  }

  /** An example of the type "check" searches many seeds, so the quick suite leaves it out. */
  static Stream<AnomalyExample> examplesToRun() throws IOException {
    return Suite.choose(
        examples().stream().filter(example -> !example.type().startsWith("check")),
        examples().stream());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examplesToRun")
  void exampleCausesItsAnomalyAndMaelstromChecksItAsDeclared(
      AnomalyExample example, @TempDir Path directory) throws IOException {
    AnomalyKind kind = example.shownKind();
    List<Anomaly> anomalies = runExample(example, directory);
    assertThat(anomalies)
        .extracting(Anomaly::kind)
        .as("the anomalies of the example for %s", example)
        .contains(kind.name());
    assertThat(anomalies)
        .filteredOn(kind::matches)
        .extracting(anomaly -> !anomaly.beyondMaelstrom())
        .as("whether Maelstrom checks %s", example)
        .containsOnly(kind.isCheckedByMaelstrom());
  }

  @Test
  void tableOfConsistencyModelsIsUpToDate() throws IOException {
    new GeneratedSection(PAGE, "consistency-models")
        .assertIsUpToDate(ConsistencyModelTable.generate(TransactionAnomalies.ANOMALIES.kinds()));
  }

  @Test
  void pageListsExactlyTheChecksThatARunCanSkip() throws IOException {
    List<SkippedCheck> checks = new ArrayList<>(List.of(SkippedCheck.Simple.values()));
    checks.add(new SkippedCheck.Text("the verdict of real processes", true));
    checks.add(new SkippedCheck.EndedEarly(1));
    checks.add(new SkippedCheck.MachineOverloaded(1));
    checks.add(new SkippedCheck.NoSuccess("", SkippedCheck.Excuse.FAULTS));
    checks.add(new SkippedCheck.SearchTooLarge(1, 1, ""));
    assertThat(SkippedCheck.class.getPermittedSubclasses())
        .as("this test needs a sample of each type of skipped check")
        // Only a failed run has a doubt, and its report states the doubt as a sentence.
        .filteredOn(type -> type != SkippedCheck.Doubt.class)
        .allMatch(type -> checks.stream().anyMatch(type::isInstance));

    Set<String> names =
        checks.stream()
            .map(check -> check.description().replaceFirst(":.*", "").replace("1", "N"))
            .collect(toSet());
    String page = GeneratedSection.readPage(PAGE);
    String section = page.substring(page.indexOf("## Not checked"));
    assertThat(Pattern.compile("\\*\\*(.+?)\\*\\*").matcher(section).results())
        .extracting(item -> item.group(1))
        .as("the list 'Not checked' in %s", PAGE)
        .containsExactlyInAnyOrderElementsOf(names);
  }

  private static List<Anomaly> runExample(AnomalyExample example, Path directory)
      throws IOException {
    return switch (example.type()) {
      case "process" -> ProcessExample.run("echo", example.lines());
      case "process broadcast" -> ProcessExample.run("broadcast", example.lines());
      case "node" -> NodeExample.run(example.lines());
      case "handler" -> HandlerExample.run(example.lines());
      case "check 2" -> List.of(IdHabits.check(example.lines().get(0), directory));
      case "check 3b" -> List.of(BroadcastHabits.check(example.lines().get(0), directory));
      case "report" -> List.of(deafNodeWithReport(example.lines()));
      default -> HistoryExample.run(example.type(), example.lines());
    };
  }

  /** A real process would have to leave an eighth of the heap unread, so none is started. */
  private static Anomaly deafNodeWithReport(List<String> report) {
    Anomaly anomaly = new Violation(new NotReadingStdin("n0", 512 << 20, List.of())).anomaly();
    assertThat(report).containsExactly(anomaly.evidence().summary());
    return anomaly;
  }

  static List<AnomalyExample> examples() throws IOException {
    return AnomalyExample.all();
  }
}
