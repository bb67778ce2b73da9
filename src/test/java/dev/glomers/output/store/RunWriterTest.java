package dev.glomers.output.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunWriterTest {
  private static final OfficialTest TEST = Tests.of("echo", 1, 5, 1, 0);
  private static final OffsetDateTime START = OffsetDateTime.parse("2026-03-14T09:15:02.318Z");

  @TempDir Path root;

  private final List<Path> failedPaths = new ArrayList<>();

  @Test
  void finishedRunHasMaelstromsFilesAndRelativeLinks() throws IOException {
    storeRun(begin(START));
    Path run = Path.of("echo", "20260314T091502.318Z");
    assertThat(root.resolve(run).toFile().list())
        .containsOnly("results.edn", "history.edn", "history.txt", "report.html", "node-logs");
    assertThat(root.toFile().list()).containsOnly("echo", "current", "latest");
    assertThat(Files.readSymbolicLink(root.resolve("current"))).isEqualTo(run);
    assertThat(Files.readSymbolicLink(root.resolve("latest"))).isEqualTo(run);
    assertThat(Files.readSymbolicLink(root.resolve("echo/latest"))).isEqualTo(run.getFileName());
    assertThat(failedPaths).isEmpty();
  }

  @Test
  void historiesHaveMaelstromsLineFormats() throws IOException {
    storeRun(begin(START));
    assertThat(Files.readAllLines(root.resolve("latest/history.edn")).get(0))
        .matches(
            "\\{:index 0, :time \\d+, :type :invoke, :process 0, :f :echo,"
                + " :value \"Please echo \\d+\"}");
    assertThat(Files.readAllLines(root.resolve("latest/history.txt")).get(0))
        .matches("0\t:invoke\t:echo\t\"Please echo \\d+\"");
  }

  @Test
  void directoryIsNamedInLocalTimeWithItsOffset() throws IOException {
    try (RunWriter writer = begin(OffsetDateTime.parse("2026-03-14T09:15:02+05:30"))) {
      assertThat(writer.directory()).hasFileName("20260314T091502.000+0530");
    }
  }

  @Test
  void runsOfTheSameMillisecondGetTheirOwnDirectories() throws IOException {
    RunWriter first = begin(START);
    RunWriter second = begin(START);
    assertThat(second.directory()).hasFileName("20260314T091502.319Z");
    assertThat(root.resolve("latest")).doesNotExist();
    storeRun(second);
    storeRun(first);
    assertThat(Files.isSameFile(root.resolve("current"), second.directory())).isTrue();
    assertThat(Files.isSameFile(root.resolve("latest"), first.directory())).isTrue();
  }

  @Test
  void fileOrDirectoryWithTheNameOfALinkIsKept() throws IOException {
    Path file = Files.writeString(root.resolve("latest"), "mine");
    Path emptyDirectory = Files.createDirectories(root.resolve("echo/latest"));
    storeRun(begin(START));
    assertThat(file).hasContent("mine");
    assertThat(emptyDirectory).isEmptyDirectory();
    assertThat(failedPaths).containsExactly(file, emptyDirectory);
    assertThat(root.resolve("current/results.edn")).exists();
  }

  @Test
  void fileSystemWithoutLinksStillGetsTheFiles() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(root.resolve("store.zip"), Map.of("create", "true"))) {
      RunWriter writer =
          new RunWriter(
              new ResultStore(zip.getPath("/store")),
              TEST,
              START,
              (path, failure) -> failedPaths.add(path));
      assertThat(storeRun(writer)).isTrue();
      assertThat(failedPaths)
          .map(Path::toString)
          .containsExactly("/store/current", "/store/latest", "/store/echo/latest");
    }
  }

  @Test
  void linkToADeletedRunIsReplaced() throws IOException {
    Files.createSymbolicLink(root.resolve("latest"), Path.of("echo/deleted"));
    storeRun(begin(START));
    assertThat(root.resolve("latest/results.edn")).exists();
  }

  @Test
  void unwritableResultsDoNotLeaveTheLinkAtAnEarlierRun() throws IOException {
    storeRun(begin(START));
    RunWriter writer = begin(START);
    Path results = Files.createDirectory(writer.directory().resolve("results.edn"));
    assertThat(storeRun(writer)).isFalse();
    assertThat(failedPaths).containsExactly(results);
    assertThat(root.resolve("latest/results.edn")).doesNotExist();
    assertThat(root.resolve("latest/report.html")).hasContent("the report");
  }

  private RunWriter begin(OffsetDateTime start) throws IOException {
    return new RunWriter(
        new ResultStore(root), TEST, start, (path, failure) -> failedPaths.add(path));
  }

  /** Simulates a run and stores it. Returns whether its results were written. */
  private static boolean storeRun(RunWriter writer) {
    try (writer) {
      Run run = Simulation.of(Parts.find().get("1-echo"), TEST).run(1, writer.trace());
      return writer.writeFiles(run, "the report");
    }
  }
}
