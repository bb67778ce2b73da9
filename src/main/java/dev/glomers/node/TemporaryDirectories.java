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
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Manages the directories that hold journals when {@code glomers.data-dir} is not set. There is one
 * directory for each Maelstrom process, and only its owner can access it.
 *
 * <p>The launcher script {@code exec}s java, so every node is a direct child of the Maelstrom
 * process. The directory is named {@code glomers-<pid>-<start time>} after that parent, which lets
 * a restarted node find its journal again. When the same Maelstrom process begins another test,
 * each node deletes its own journal (see {@link NodeStart}). After a Maelstrom process has exited,
 * a node of a later run deletes its directory.
 *
 * <p>A harness or a wrapper script that behaves differently defeats these rules, and a restarted
 * node then has lost its state. The node therefore logs where it looks and what it deletes.
 */
final class TemporaryDirectories {
  private static final String OWNER_ONLY = "rwx------";

  /** Matches a directory's name, and captures the parent process's pid and start time. */
  private static final Pattern DIRECTORY_NAME = Pattern.compile("glomers-(\\d{1,18})-(\\d+)");

  /** A glob that matches the files that nodes create in a directory. */
  private static final String NODE_FILES = "*.{journal,journal.new,lock}";

  /**
   * The index of a process's start time among the fields that follow the command name in {@code
   * /proc/<pid>/stat}. The start time is the file's 22nd field, and the command name is its second.
   */
  private static final int START_TIME_INDEX = 19;

  /** The directory in which the journal directories are created, such as {@code /tmp}. */
  private final Path root;

  private final Consumer<String> log;

  TemporaryDirectories(Path root, Consumer<String> log) {
    this.root = root;
    this.log = log;
  }

  /** Returns an instance that works in the system's temporary directory. */
  static TemporaryDirectories ofSystem() {
    Path root = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
    return new TemporaryDirectories(root, System.err::println);
  }

  /** Returns the pid of this process's parent, or -1 if no parent is visible. */
  static long parentPid() {
    return ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(-1L);
  }

  /** Returns the directory's path for a parent process, or empty if there is no such process. */
  private Optional<Path> pathFor(long parentPid) {
    return startTime(parentPid).map(start -> root.resolve("glomers-" + parentPid + "-" + start));
  }

  /** Returns the paths of a node's files, and logs whether its journal exists there. */
  NodeFiles locate(long parentPid, String node) throws IOException {
    NodeFiles files = new NodeFiles(getOrCreate(parentPid), node);
    if (Files.exists(files.journal())) {
      log.accept("recovering from the journal " + files.journal());
    } else {
      log.accept(
          ("found no journal at %s, so this node starts empty. The directory is named after the"
                  + " node's parent process. If this is a restart, start the node with exec in any"
                  + " wrapper script, or set glomers.data-dir.")
              .formatted(files.journal()));
    }
    return files;
  }

  /**
   * Returns the directory that the children of a process share, and creates it if necessary.
   *
   * @throws StorageException if there is no such process, or if the path exists but is not a
   *     private directory of the current user
   */
  Path getOrCreate(long parentPid) throws IOException {
    Optional<Path> path = pathFor(parentPid);
    if (path.isEmpty()) {
      throw new StorageException(
          "glomers.data-dir: must be set, because the node cannot identify its parent process");
    }
    Path directory = path.get();
    try {
      Files.createDirectory(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
    } catch (FileAlreadyExistsException e) {
      // Usually another node, or this node before a restart, created the directory. But another
      // user could also have created it in order to read the journals.
      if (!isPrivateDirectory(directory)) {
        throw new StorageException(directory + ": not a directory that only this user may access");
      }
    }
    return directory;
  }

  /** Deletes a node's journal from the directory for a parent process, if the journal exists. */
  void deleteJournal(long parentPid, String node) {
    Path directory = pathFor(parentPid).orElse(null);
    try {
      if (directory != null && Files.exists(directory) && isPrivateDirectory(directory)) {
        deleteAndLog(
            new NodeFiles(directory, node).journal(),
            "the id and the sender of the init message are those of a new Maelstrom test");
      }
    } catch (IOException e) {
      throw new StorageException("cannot delete the journal of an earlier test: " + e);
    }
  }

  /** Deletes a file if it exists, and logs the deletion if the file is a journal. */
  private void deleteAndLog(Path file, String reason) throws IOException {
    if (Files.deleteIfExists(file) && file.toString().endsWith(NodeFiles.JOURNAL_EXTENSION)) {
      log.accept(
          "deleted the journal %s, because %s. Set glomers.data-dir to keep journals."
              .formatted(file, reason));
    }
  }

  /** Deletes the directories whose parent process has exited. Failures are ignored. */
  void deleteAbandoned() {
    try (DirectoryStream<Path> candidates = Files.newDirectoryStream(root, "glomers-*")) {
      for (Path candidate : candidates) {
        Matcher name = DIRECTORY_NAME.matcher(candidate.getFileName().toString());
        if (name.matches() && !isRunning(Long.parseLong(name.group(1)), name.group(2))) {
          deleteDirectory(candidate);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The cleanup is best effort, and the next node that opens a journal repeats it.
    }
  }

  /** Returns whether a process is running. The start time guards against a reused pid. */
  private static boolean isRunning(long pid, String startTime) {
    return startTime(pid).equals(Optional.of(startTime));
  }

  /**
   * Deletes the journals and lock files in a private directory, and the directory if it is empty.
   */
  private void deleteDirectory(Path directory) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, NODE_FILES)) {
      if (isPrivateDirectory(directory)) {
        for (Path file : files) {
          if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            deleteAndLog(file, "the parent process of its node has exited");
          }
        }
        Files.deleteIfExists(directory);
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The directory belongs to another user, contains unrelated files, or is being deleted by
      // another node. In all of these cases it is left alone.
    }
  }

  /**
   * Returns whether a path is a directory (not a symbolic link) that the current user owns and that
   * no other user can access.
   */
  private boolean isPrivateDirectory(Path path) throws IOException {
    PosixFileAttributes attributes =
        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    // The owner of a newly created file reveals which user this process runs as.
    Path probe = Files.createTempFile(root, "glomers", null);
    try {
      return attributes.isDirectory()
          && attributes.owner().equals(Files.getOwner(probe, LinkOption.NOFOLLOW_LINKS))
          && PosixFilePermissions.toString(attributes.permissions()).equals(OWNER_ONLY);
    } finally {
      Files.deleteIfExists(probe);
    }
  }

  /**
   * Returns the start time of a process in a unit that depends on the operating system, or empty if
   * there is no such process.
   *
   * <p>On Linux the time is read from {@code /proc}, which counts from boot. The start time that
   * Java reports there shifts when the wall clock is set, and a restarted node would then look in
   * the wrong directory. On systems without {@code /proc}, such as macOS, Java's value is stable.
   */
  private static Optional<String> startTime(long pid) {
    if (pid < 0) {
      return Optional.empty();
    }
    Path statFile = Path.of("/proc", String.valueOf(pid), "stat");
    try {
      String stat = Files.readString(statFile, StandardCharsets.ISO_8859_1);
      // The command name is in parentheses, and may itself contain spaces and parentheses.
      String afterCommandName = stat.substring(stat.lastIndexOf(')') + 2);
      return Optional.of(afterCommandName.split(" ", -1)[START_TIME_INDEX]);
    } catch (IOException e) {
      return ProcessHandle.of(pid)
          .flatMap(process -> process.info().startInstant())
          .map(instant -> String.valueOf(instant.toEpochMilli()));
    }
  }
}
