package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import dev.glomers.manual.ManualPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests the distribution archive (.tar.gz), unpacked outside the project. */
class PackageIT {
  private static final String NAME = "glomers-" + System.getProperty("build.version");
  private static final String GLOMERS = "my tools/" + NAME + "/glomers";

  @TempDir Path workDirectory;

  /** The environment. The cache is unwritable by default, so that no class archive is created. */
  private final Map<String, String> variables =
      new HashMap<>(Map.of("XDG_CACHE_HOME", "/dev/null"));

  private Shell shell;

  @BeforeEach
  void unpack() throws Exception {
    shell = new Shell(workDirectory, variables);
    Files.createDirectory(workDirectory.resolve("my tools"));
    shell.output(
        "tar",
        "xzf",
        Path.of("target", NAME + ".tar.gz").toAbsolutePath().toString(),
        "-C",
        "my tools");
  }

  /** With a native executable, this test also detects missing reflection metadata and resources. */
  @Test
  @Tag("long")
  void distributionSimulatesEveryPartAndWritesReports() throws Exception {
    assertThat(
            shell.output(
                GLOMERS,
                "simulate",
                "all",
                "--time-limit",
                "1",
                "--rate",
                "10",
                "--report",
                "r.html"))
        .contains("1-echo", "txn-list-append");
    assertThat(workDirectory).isDirectoryContaining("glob:**1-echo.html");
  }

  @Test
  void distributionSimulatesAPartAndWritesItsReport() throws Exception {
    assertThat(shell.output(GLOMERS, "simulate", "1", "--time-limit", "1", "--report", "r.html"))
        .containsPattern("1-echo +valid");
    assertThat(workDirectory.resolve("r.html")).isNotEmptyFile();
  }

  @Test
  void manualInTheDistributionHasNoDeadLinks() throws Exception {
    assertThat(ManualPage.allIn(workDirectory.resolve("my tools").resolve(NAME)))
        .hasSameSizeAs(ManualPage.all())
        .allSatisfy(page -> assertThat(page.deadLinks()).as(page.toString()).isEmpty());
  }

  @Test
  @Tag("long")
  void distributionFindsAndTestsAUserDefinedPart() throws Exception {
    Files.writeString(
        Files.createDirectory(workDirectory.resolve("one's parts"))
            .resolve("application-7-mine.properties"),
        """
        glomers.challenge=echo
        glomers.part.workload=echo
        glomers.part.node-count=1
        glomers.part.time-limit=1
        glomers.part.rate=50
        """);
    assertThat(shell.output(GLOMERS, "test", "7-mine", "--parts", "one's parts"))
        .contains("7-mine");
    variables.put("GLOMERS_PARTS", "one's parts");
    assertThat(shell.output(GLOMERS, "parts")).contains("7-mine", "1-echo");
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  @Tag("long")
  void firstStartCreatesAClassArchiveThatTheSecondStartUses() throws Exception {
    variables.put("XDG_CACHE_HOME", workDirectory.resolve("cache").toString());
    variables.put("GLOMERS_DURABILITY", "disk");
    variables.put("GLOMERS_DATA_DIR", workDirectory.resolve("journals").toString());
    assertThat(shell.run("", GLOMERS, "parts").err()).contains("once").hasLineCount(1);
    assertThat(workDirectory.resolve("journals"))
        .as("the class archive's training run must not write to the user's data directory")
        .doesNotExist();

    variables.put("_JAVA_OPTIONS", "-Xlog:class+load:stderr");
    Result second = shell.run("", GLOMERS, "node", "1");
    assertThat(second.err().lines().filter(line -> line.contains("glomers.Main source")))
        .singleElement()
        .asString()
        .endsWith("shared objects file");
    assertThat(second.status()).isZero();
  }
}
