package dev.glomers.node;

import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The default directories for journals: one for each Maelstrom process, readable by its owner
 * alone. All nodes are children of that process (the launcher execs java), so the directory is
 * named after the parent's process id and start time, and a restarted node finds it again. When the
 * same process begins another test, each node deletes its journal ({@link NodeStart}). A later node
 * deletes the directories whose parent has ended.
 */
final class TemporaryDirectories {
  private static final String OWNER_ONLY = "rwx------";
  private static final Pattern NAME = Pattern.compile("glomers-(\\d{1,18})-(\\d+)");

  private final Path temporary;

  TemporaryDirectories(Path temporary) {
    this.temporary = temporary;
  }

  static TemporaryDirectories ofSystem() {
    return new TemporaryDirectories(Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
  }

  /** The id of this process's parent; negative if no parent is visible. */
  static long parentProcess() {
    return ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(-1L);
  }

  private Optional<Path> locate(long parent) {
    return start(parent).map(start -> temporary.resolve("glomers-" + parent + "-" + start));
  }

  /** The directory for the children of a process, created if needed. */
  Path open(long parent) throws IOException {
    Path path =
        locate(parent)
            .orElseThrow(
                () -> new StorageException("glomers.data-dir: needed, as no parent is visible"));
    try {
      Files.createDirectory(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
    } catch (FileAlreadyExistsException e) {
      // Created by an earlier start, by another node, or by somebody who wants to read our files.
      if (!isOurs(path)) {
        throw new StorageException(path + ": not a directory that only this user may access");
      }
    }
    return path;
  }

  /** Deletes a node's journal from the directory of a process's children, if there is one. */
  void deleteJournal(long parent, String node) {
    Path directory = locate(parent).orElse(null);
    try {
      if (directory != null && Files.exists(directory) && isOurs(directory)) {
        Files.deleteIfExists(new NodeFiles(directory, node).journal());
      }
    } catch (IOException e) {
      throw new StorageException("cannot delete the journal of an earlier test: " + e);
    }
  }

  void clean() {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(temporary, "glomers-*")) {
      for (Path path : all) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (name.matches()
            && !start(Long.parseLong(name.group(1))).equals(Optional.of(name.group(2)))) {
          delete(path);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // A later node will try again.
    }
  }

  private void delete(Path path) {
    String ours = "*.{journal,journal.new,lock}";
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, ours)) {
      if (isOurs(path)) {
        for (Path file : files) {
          if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(file);
          }
        }
        Files.deleteIfExists(path);
      }
    } catch (IOException | DirectoryIteratorException e) {
      // Another user's directory, or one with foreign files, or another node is deleting it too.
    }
  }

  private boolean isOurs(Path path) throws IOException {
    PosixFileAttributes found =
        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    // The owner of a file that we create shows which user we are.
    Path probe = Files.createTempFile(temporary, "glomers", null);
    try {
      return found.isDirectory()
          && found.owner().equals(Files.getOwner(probe, LinkOption.NOFOLLOW_LINKS))
          && PosixFilePermissions.toString(found.permissions()).equals(OWNER_ONLY);
    } finally {
      Files.deleteIfExists(probe);
    }
  }

  /**
   * When a process started, in the system's own unit; empty if there is no such process. Linux
   * counts from its boot. Java's instant moves when the clock is set, and a test would lose its
   * directory. Systems without /proc, such as macOS, record an instant that does not move.
   */
  private static Optional<String> start(long process) {
    if (process < 0) {
      return Optional.empty();
    }
    Path stat = Path.of("/proc", String.valueOf(process), "stat");
    try {
      String text = Files.readString(stat, StandardCharsets.ISO_8859_1);
      // The 22nd field; the second is a name in brackets, and may contain anything.
      return Optional.of(text.substring(text.lastIndexOf(')') + 2).split(" ", -1)[19]);
    } catch (IOException e) {
      return ProcessHandle.of(process)
          .flatMap(alive -> alive.info().startInstant())
          .map(instant -> String.valueOf(instant.toEpochMilli()));
    }
  }
}
