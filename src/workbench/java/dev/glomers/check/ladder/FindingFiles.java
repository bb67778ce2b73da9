package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.check.ladder.Trial.RealRun;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.output.report.FailureReport;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.support.files.Directories;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files that belong to the latest {@link Finding} of each part. They go to the project's
 * cache, or to a temporary directory if there is no project or its cache cannot be written. All
 * returned paths are valid in the working directory. This class is thread-safe.
 */
public final class FindingFiles {
  private final Optional<CacheDirectory> cache;
  private @Nullable Path temporaryDirectory;

  public FindingFiles(Optional<CacheDirectory> cache) {
    this.cache = cache;
  }

  /** Returns the file in which a simulated failure is to be saved for {@code --replay}. */
  Path savedFailureOf(Part part) throws IOException {
    return directory().resolve(part + ".json");
  }

  /** Remembers the parts whose tasks a report has, and returns those of the last such report. */
  public List<String> replaceKnownTasks(List<String> parts) {
    if (cache.isEmpty() || parts.isEmpty()) {
      return List.of();
    }
    Path file = cache.get().resolve("known-tasks");
    List<String> known = FileSnapshot.readStart(file).lines().toList();
    try {
      TextFiles.replace(file, String.join("\n", parts));
    } catch (IOException notWritable) {
      // The next report then states the tasks again.
    }
    return known;
  }

  /** Returns whether the files go to a project's cache. */
  synchronized boolean areInProject() {
    return cache.isPresent() && temporaryDirectory == null;
  }

  /** Writes the report and the nodes' logs of a real run, and returns their directory. */
  Path keepRealRun(Part part, Outcome outcome, FailureReport report) throws IOException {
    RealRun run = outcome.realRun().orElseThrow();
    Path directory = directory().resolve(part.name());
    Directories.deleteTree(directory);
    Path logs = Files.createDirectories(directory.resolve("node-logs"));
    PathUtils.copyDirectory(run.logDirectory(), logs);
    String html =
        run.recording()
            .finish(outcome.run(), outcome.sweep().isOfficial(), /* goal= */ Figures.NONE)
            .explain(diagramOf(report), /* isOfAnotherRun= */ false)
            .toHtmlReport();
    TextFiles.replace(directory.resolve("report.html"), html);
    return directory;
  }

  /** Writes a page with the sequence diagram of a finding, and returns its file. */
  public Path writeDiagram(Part part, Finding finding) throws IOException {
    // On many machines, a file with the suffix .svg would open in an editor.
    Path file = directory().resolve(part + ".html");
    String svg = diagramOf(finding.reportWithoutSpoiler()).toSvg(SequenceDiagram.Size.WIDE);
    TextFiles.replace(
        file,
        "<!doctype html><meta charset=utf-8><meta name=color-scheme content=\"light dark\">"
            + "<title>Sequence diagram</title><style>svg{max-width:100%;height:auto}</style>"
            + svg);
    return file;
  }

  private static SequenceDiagram diagramOf(FailureReport report) {
    return new SequenceDiagram(report.title(), report.explanation());
  }

  private synchronized Path directory() throws IOException {
    try {
      if (cache.isPresent()) {
        return ProgramSettings.fromWorkingDirectory(cache.get().create()).normalize();
      }
    } catch (IOException notWritable) {
      // The finding matters more than the place of its files.
    }
    if (temporaryDirectory == null) {
      temporaryDirectory = Files.createTempDirectory("glomers-check-");
    }
    return temporaryDirectory;
  }
}
