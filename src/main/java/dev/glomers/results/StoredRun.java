package dev.glomers.results;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A run that Glomers or Maelstrom has stored in a {@link ResultStore}, or is still storing. */
record StoredRun(String workload, OffsetDateTime start, Path directory) {
  /** The number of bytes at the end of {@code results.edn} that hold its last line. */
  private static final int TAIL_BYTES = 64;

  /** The overall verdict of a run. */
  enum Verdict {
    VALID,
    INVALID,
    /** The checkers could not decide. */
    UNKNOWN,
    /** The run has no results, because it is still running or was interrupted. */
    INCOMPLETE
  }

  /** Returns the runs of a store, newest first. Links and unrelated files are ignored. */
  static List<StoredRun> allIn(ResultStore store) {
    List<StoredRun> runs = new ArrayList<>();
    for (Path workload : subdirectories(store.root())) {
      for (Path directory : subdirectories(workload)) {
        try {
          OffsetDateTime start =
              OffsetDateTime.parse(directory.getFileName().toString(), ResultStore.TIME_FORMAT);
          runs.add(new StoredRun(workload.getFileName().toString(), start, directory));
        } catch (DateTimeParseException e) {
          // The directory is not a run.
        }
      }
    }
    runs.sort(Comparator.comparing(StoredRun::start).reversed());
    return runs;
  }

  /** Returns no directories if the parent does not exist yet or cannot be read. */
  private static List<Path> subdirectories(Path parent) {
    try (Stream<Path> entries = Files.list(parent)) {
      return entries.filter(entry -> Files.isDirectory(entry, NOFOLLOW_LINKS)).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /**
   * Reads the verdict from the last line of {@code results.edn}. Parsing the files would make a
   * list of runs slow, because Maelstrom writes megabytes about some failures.
   */
  Verdict readVerdict() {
    Path results = directory.resolve(RunWriter.RESULTS);
    if (!Files.isRegularFile(results, NOFOLLOW_LINKS)) {
      return Verdict.INCOMPLETE;
    }
    try (InputStream in = Files.newInputStream(results)) {
      in.skipNBytes(Math.max(0, Files.size(results) - TAIL_BYTES));
      String tail = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8).stripTrailing();
      return switch (tail.substring(tail.lastIndexOf('\n') + 1)) {
        case " :valid? true}" -> Verdict.VALID;
        case " :valid? false}" -> Verdict.INVALID;
        case " :valid? :unknown}" -> Verdict.UNKNOWN;
        default -> Verdict.INCOMPLETE;
      };
    } catch (IOException e) {
      return Verdict.INCOMPLETE;
    }
  }
}
