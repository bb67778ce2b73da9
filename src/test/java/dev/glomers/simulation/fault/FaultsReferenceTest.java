package dev.glomers.simulation.fault;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.guest.wasm.WasmPlatform;
import dev.glomers.manual.GeneratedSection;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the manual's reference of the faults agrees with the code. */
class FaultsReferenceTest {
  private static final String PAGE = "reference/faults.md";

  /** A list item that begins with a fault's name in bold, with its indented continuation lines. */
  private static final Pattern ENTRY = Pattern.compile("(?m)^- \\*\\*`(.+?)`\\*\\*(.*(\\R  .*)*)");

  /** The faults that Maelstrom has too, with the versions that have them. */
  private static final Map<String, String> MAELSTROM_SUPPORT =
      Map.of("partition", "yes", "kill", "development version", "pause", "development version");

  @Test
  void everyFaultHasAnEntry() throws IOException {
    assertThat(entriesByFault().keySet())
        .containsExactlyInAnyOrderElementsOf(Faults.namesWithPreemption());
  }

  @Test
  void supportTableShowsWhichFaultsApplyToRealProcesses() throws IOException {
    List<String> processFaults;
    try (ProcessPlatform platform =
        new ProcessPlatform(Path.of("unused"), List.of(), false, ProcessPlatform.INIT_TIMEOUT)) {
      processFaults = platform.faults();
    }
    StringBuilder table =
        new StringBuilder(
            """
            | Fault | `simulate` | `simulate --go` | `test` | Maelstrom |
            | --- | --- | --- | --- | --- |
            """);
    for (String fault : Faults.namesWithPreemption()) {
      String forJava = Faults.names().contains(fault) ? "yes" : "no";
      String forGo = WasmPlatform.GO_FAULTS.contains(fault) ? "yes" : "no";
      String inTest = processFaults.contains(fault) ? "yes" : "no";
      String inMaelstrom = MAELSTROM_SUPPORT.getOrDefault(fault, "no");
      table.append(
          "| `%s` | %s | %s | %s | %s |\n".formatted(fault, forJava, forGo, inTest, inMaelstrom));
    }
    new GeneratedSection(PAGE, "support").assertIsUpToDate(table.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"loss", "duplication", "reordering", "service-loss", "damaged-record"})
  void entryListsThePossibleProbabilities(String fault) throws IOException {
    assertThat(entriesByFault().get(fault)).contains(percentages(1));
  }

  @Test
  void entryOfFailingSyncListsItsLowerProbabilities() throws IOException {
    assertThat(entriesByFault().get("failing-sync"))
        .contains(percentages(Faults.SYNC_FAILURE_DIVISOR));
  }

  @Test
  void entriesStateTheRangesOfDelaysAndClockJumps() throws IOException {
    Map<String, String> entries = entriesByFault();
    for (String fault : List.of("latency", "slow-services", "slow-disk")) {
      assertThat(entries.get(fault)).contains(delayRange(Faults.MAX_DELAY_MILLIS));
    }
    assertThat(entries.get("reordering")).contains(delayRange(Faults.MAX_REORDERING_DELAY_MILLIS));
    assertThat(entries.get("clock"))
        .contains("to " + Faults.MAX_CLOCK_JUMP_MILLIS / 60_000 + " minutes");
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

  @Test
  void toleranceTableShowsTheFaultsThatEachPartWithstands() throws IOException {
    List<Part> parts = Parts.find().matching("all");
    Map<List<String>, List<String>> partsByFaults = new LinkedHashMap<>();
    for (Part part : parts) {
      partsByFaults
          .computeIfAbsent(part.toleratedFaults(), unused -> new ArrayList<>())
          .add(part.name());
    }
    List<String> commonFaults = new ArrayList<>(Faults.names());
    partsByFaults.keySet().forEach(commonFaults::retainAll);

    StringBuilder table = new StringBuilder("| Parts | Tolerated faults |\n| --- | --- |\n");
    table.append("| all | %s |\n".formatted(codeList(commonFaults)));
    partsByFaults.forEach(
        (faults, names) -> {
          List<String> extra = faults.stream().filter(f -> !commonFaults.contains(f)).toList();
          if (!extra.isEmpty()) {
            table.append("| %s | also %s |\n".formatted(codeList(names), codeList(extra)));
          }
        });
    new GeneratedSection(PAGE, "tolerated").assertIsUpToDate(table.toString());
  }

  /** Maps each fault that the page describes to its description, joined into one line. */
  private static Map<String, String> entriesByFault() throws IOException {
    Map<String, String> entries = new LinkedHashMap<>();
    ENTRY
        .matcher(GeneratedSection.readPage(PAGE))
        .results()
        .forEach(entry -> entries.put(entry.group(1), entry.group(2).replaceAll("\\s+", " ")));
    return entries;
  }

  /** Formats the probabilities as the page does, such as {@code 1, 10, 30 or 70%}. */
  private static String percentages(int divisor) {
    List<String> numbers =
        Faults.PROBABILITIES.stream().map(p -> Figures.format(100 * p / divisor)).toList();
    int last = numbers.size() - 1;
    return " " + String.join(", ", numbers.subList(0, last)) + " or " + numbers.get(last) + "%";
  }

  private static String delayRange(long maxMillis) {
    return "from " + Faults.MIN_DELAY_MILLIS + " to " + maxMillis + " ms";
  }

  private static String codeList(List<String> names) {
    return names.stream().map(name -> "`" + name + "`").collect(joining(", "));
  }
}
