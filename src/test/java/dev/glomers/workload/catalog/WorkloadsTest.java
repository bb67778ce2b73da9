package dev.glomers.workload.catalog;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkloadsTest {
  private static final Path WORKBENCH = Path.of("src/workbench/java/dev/glomers");

  private static final Pattern READS_NAME = Pattern.compile("\\.workload\\(\\)|String workload\\b");

  /** Matches a workload's name as a literal, unless it only chooses the workload of a new test. */
  private static final Pattern SPELLS_NAME =
      Pattern.compile(
          Workloads.all().stream()
              .map(WorkloadType::name)
              .collect(joining("|", "(?<!OfficialTest\\.of\\()\"(", ")\"|startsWith\\(\"txn")));

  /** A class that tests names would need an edit for each new workload. */
  @Test
  void otherPackagesAskTheWorkloadTypeInsteadOfTestingItsName() throws IOException {
    List<String> classesThatTestNames = new ArrayList<>();
    try (Stream<Path> files = Files.walk(WORKBENCH)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String source = Files.readString(file);
        if (!file.startsWith(WORKBENCH.resolve("workload"))
            && READS_NAME.matcher(source).find()
            && SPELLS_NAME.matcher(source).find()) {
          classesThatTestNames.add(file.getFileName().toString());
        }
      }
    }

    // The defaults of a former format cannot concern a new workload.
    assertThat(classesThatTestNames).containsExactly("FormerDefaults.java");
  }
}
