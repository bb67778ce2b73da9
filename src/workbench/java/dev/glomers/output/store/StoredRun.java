package dev.glomers.output.store;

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
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A run that Glomers or Maelstrom has stored in a {@link ResultStore}, or is still storing. */
record StoredRun(String workload, OffsetDateTime start, Path directory) {
  /** The number of bytes at the end of {@code results.edn} that hold its last line. */
  private static final int TAIL_BYTES = 64;

  /** The number of bytes at the start of a report or a diagram that are searched for its title. */
  private static final int HEAD_BYTES = 1024;

  /** Matches the part's name in the title of a report. */
  private static final Pattern PART = Pattern.compile("<title>([^<]+), seed ");

  /** Matches the verdict in the title of a report. */
  private static final Pattern VERDICT = Pattern.compile("<title>[^<]+, seed -?\\d+: ([^<]+)");

  private static final Pattern FIRST_LINE = Pattern.compile("(.+)");

  /** The verdict on a run that has no results, because it is still running or was interrupted. */
  private static final String INCOMPLETE = "incomplete";

  /** Matches the title of our diagrams, and not that of Maelstrom's file of the same name. */
  private static final Pattern FAILURE = Pattern.compile("class=\"sequence\"[^<]*<title>([^<]+)");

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

  /** Returns the name of the run's part, or else of its workload. Maelstrom knows no parts. */
  String readPart() {
    return findInHead(RunWriter.REPORT, PART).orElse(workload);
  }

  /** Returns the kind of the run's failure and the beginning of its sentence, if they are known. */
  Optional<String> readFailure() {
    return findInHead(RunWriter.DIAGRAM, FAILURE);
  }

  /** Returns the text, without its escapes, that a pattern captures near the start of a file. */
  private Optional<String> findInHead(String fileName, Pattern pattern) {
    Path file = directory.resolve(fileName);
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      Matcher match =
          pattern.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8));
      return match.find()
          ? Optional.of(
              match.group(1).replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the verdict that the run's command has printed. Only a run of Maelstrom itself has no
   * more than {@code results.edn}, which ignores the limits of a part.
   */
  String readVerdict() {
    return findInHead(RunWriter.REPORT, VERDICT)
        .or(() -> findInHead(ResultStore.VERDICT_FILE, FIRST_LINE))
        .orElseGet(this::readValidity);
  }

  /**
   * Reads the verdict from the last line of {@code results.edn}. Parsing the files would make a
   * list of runs slow, because Maelstrom writes megabytes about some failures.
   */
  private String readValidity() {
    Path results = directory.resolve(RunWriter.RESULTS);
    if (!Files.isRegularFile(results, NOFOLLOW_LINKS)) {
      return INCOMPLETE;
    }
    try (InputStream in = Files.newInputStream(results)) {
      in.skipNBytes(Math.max(0, Files.size(results) - TAIL_BYTES));
      String tail = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8).stripTrailing();
      return switch (tail.substring(tail.lastIndexOf('\n') + 1)) {
        case " :valid? true}" -> "valid";
        case " :valid? false}" -> "invalid";
        case " :valid? :unknown}" -> "unknown";
        default -> INCOMPLETE;
      };
    } catch (IOException e) {
      return INCOMPLETE;
    }
  }
}
