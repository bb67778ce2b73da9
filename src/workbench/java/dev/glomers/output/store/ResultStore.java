package dev.glomers.output.store;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.UUID;

/**
 * A directory of test runs in Maelstrom's layout. Several processes may add runs at the same time,
 * and Maelstrom may be one of them.
 *
 * <pre>
 * store/
 *   current                  a link to the run that started last
 *   latest                   a link to the run that ended last
 *   broadcast/
 *     latest                 a link to the run of this workload that ended last
 *     20260314T091502.318Z/  one run, named by the local time of its start
 * </pre>
 */
public record ResultStore(Path root) {
  /** The file that {@code glomers maelstrom} adds to a run, which has no report of ours. */
  public static final String VERDICT_FILE = "verdict.txt";

  /** Maelstrom's web server fails if the name of any run's directory has another format. */
  static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSXX", Locale.ROOT);

  /** Creates the directory of a new run. If its name is taken, the next millisecond is used. */
  Path createRunDirectory(String workload, OffsetDateTime start) throws IOException {
    Path parent = root.resolve(workload);
    // Some JDKs refuse to create directories that already exist in the form of a link.
    if (!Files.isDirectory(root)) {
      Files.createDirectories(root);
    }
    if (!Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    for (OffsetDateTime time = start; ; time = time.plus(1, ChronoUnit.MILLIS)) {
      try {
        return Files.createDirectory(parent.resolve(TIME_FORMAT.format(time)));
      } catch (FileAlreadyExistsException e) {
        // Another run started in the same millisecond.
      }
    }
  }

  /** Returns the link to the run that started last. */
  Path currentLink() {
    return root.resolve("current");
  }

  /** Returns the link to the run that ended last. */
  Path latestLink() {
    return root.resolve("latest");
  }

  /** Returns the link to the run of one workload that ended last. */
  Path latestLink(String workload) {
    return root.resolve(workload).resolve("latest");
  }

  /**
   * Points a link to a run. The link is relative, so that the store can be moved, and it is
   * replaced atomically, so that a concurrent reader always finds a run.
   *
   * @throws IOException if the file system has no links, or a file or directory has the link's name
   */
  static void pointLink(Path link, Path runDirectory) throws IOException {
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
      throw new FileSystemException(link.toString(), null, "it exists and is not a link");
    }
    Path temporary = link.resolveSibling(".link-" + UUID.randomUUID());
    try {
      Files.createSymbolicLink(temporary, link.resolveSibling("").relativize(runDirectory));
      Files.move(temporary, link, StandardCopyOption.ATOMIC_MOVE);
    } catch (UnsupportedOperationException e) {
      throw new FileSystemException(link.toString(), null, "the file system has no links");
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
