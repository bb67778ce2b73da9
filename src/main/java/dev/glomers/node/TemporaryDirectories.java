package dev.glomers.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.glomers.node.NodeStart.Reason;
import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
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
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Manages the directories that hold journals when {@code glomers.data-dir} is not set. There is one
 * directory for each {@link Harness} process, and only its owner can access it.
 *
 * <p>The directory is named {@code glomers-<pid>-<start time>} after the harness, which lets a
 * restarted node find its journal again. The node that creates a directory also deletes the
 * directories whose harness has exited.
 *
 * <p>Containers may share a temporary directory, although they cannot see each other's processes. A
 * directory therefore holds a marker file that is named after the PID namespace of its creator, and
 * only the nodes of that namespace delete the directory.
 */
final class TemporaryDirectories {
  private static final String OWNER_ONLY = "rwx------";

  /** Matches a directory's name, and captures the harness's pid and start time. */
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

  private final LongSupplier harnessPid;

  TemporaryDirectories(Path root, LongSupplier harnessPid) {
    this.root = root;
    this.harnessPid = harnessPid;
  }

  /** Returns an instance for this process that works in the system's temporary directory. */
  static TemporaryDirectories ofSystem(Reason reason) {
    Path root =
        chooseRoot(
            System.getProperty("java.io.tmpdir"), System.getenv().getOrDefault("TMPDIR", ""));
    return new TemporaryDirectories(root, () -> Harness.pid(reason));
  }

  /** On Linux, Java's default is {@code /tmp} whatever the variable {@code TMPDIR} says. */
  static Path chooseRoot(String ofJava, String variable) {
    boolean usesVariable =
        ofJava.equals("/tmp") && !variable.isEmpty() && Files.isDirectory(Path.of(variable));
    return Path.of(usesVariable ? variable : ofJava).toAbsolutePath();
  }

  /** Returns the path of the harness's directory, or empty if there is no such process. */
  private Optional<Path> path() {
    long pid = harnessPid.getAsLong();
    return startTime(pid).map(start -> root.resolve("glomers-" + pid + "-" + start));
  }

  /**
   * Returns the directory that the harness's nodes have created when their test began.
   *
   * @throws StorageException if there is none, as when a launcher was taken for the harness
   */
  Path getExisting() throws IOException {
    if (path().filter(Files::exists).isEmpty()) {
      throw new StorageException(
          "glomers.data-dir: must be set, because this node was restarted, and cannot find the"
              + " journals of its test in "
              + root);
    }
    return getOrCreate();
  }

  /**
   * Returns the directory that the harness's nodes share, and creates it if necessary.
   *
   * @throws StorageException if there is no such process, or if the path exists but is not a
   *     private directory of the current user
   */
  Path getOrCreate() throws IOException {
    Optional<Path> path = path();
    if (path.isEmpty()) {
      throw new StorageException(
          "glomers.data-dir: must be set, because the node cannot identify the process that runs the test");
    }
    Path directory = path.get();
    try {
      Files.createDirectory(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
      Files.createFile(directory.resolve(namespaceMarker()));
      deleteAbandoned();
    } catch (FileAlreadyExistsException e) {
      // Usually another node, or this node before a restart, created the directory. But another
      // user could also have created it in order to read the journals.
      if (!isPrivateDirectory(directory)) {
        throw new StorageException(directory + ": not a directory that only this user may access");
      }
    } catch (IOException e) {
      throw new StorageException(
          "cannot create a directory for the journal, so set glomers.data-dir: " + e);
    }
    return directory;
  }

  /** Returns the name of the marker file. A system without PID namespaces has only one name. */
  private static String namespaceMarker() throws IOException {
    Path link = Path.of("/proc/self/ns/pid");
    String namespace = Files.isSymbolicLink(link) ? Files.readSymbolicLink(link).toString() : "";
    return "namespace" + namespace.replaceAll("\\D", "") + ".lock";
  }

  /** Deletes the directories whose harness has exited. Failures are ignored. */
  private void deleteAbandoned() {
    try (DirectoryStream<Path> candidates = Files.newDirectoryStream(root, "glomers-*")) {
      for (Path candidate : candidates) {
        Matcher name = DIRECTORY_NAME.matcher(candidate.getFileName().toString());
        if (name.matches()
            && Files.exists(candidate.resolve(namespaceMarker()))
            && !isRunning(Long.parseLong(name.group(1)), name.group(2))) {
          deleteDirectory(candidate);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The cleanup is best effort, and the next node that creates a directory repeats it.
    }
  }

  /** Returns whether a process is running. The start time guards against a reused pid. */
  private static boolean isRunning(long pid, String startTime) {
    return startTime(pid).equals(Optional.of(startTime));
  }

  /**
   * Deletes the journals and lock files in a private directory, and the directory if it is empty. A
   * node can outlive its harness, so a directory with a locked journal stays.
   */
  private void deleteDirectory(Path directory) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, NODE_FILES)) {
      if (!isPrivateDirectory(directory) || hasLockedJournal(directory)) {
        return;
      }
      for (Path file : files) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          Files.deleteIfExists(file);
        }
      }
      Files.deleteIfExists(directory);
    } catch (IOException | DirectoryIteratorException e) {
      // The directory belongs to another user, contains unrelated files, or is being deleted by
      // another node. In all of these cases it is left alone.
    }
  }

  /** No node can take a lock after this check, because the harness of all nodes has exited. */
  private static boolean hasLockedJournal(Path directory) throws IOException {
    Disk disk = new Disk();
    for (NodeFiles files : NodeFiles.list(directory)) {
      try (FileChannel lockFile = disk.open(files.lockFile(), CREATE, WRITE)) {
        if (!disk.tryLock(lockFile)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether a path is a directory (not a symbolic link) that the current user owns and that
   * no other user can access.
   */
  private boolean isPrivateDirectory(Path path) throws IOException {
    PosixFileAttributes attributes =
        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    // The owner of a newly created file reveals which user this process runs as. Its name is not
    // random, because that would cost each node the slow start of a SecureRandom.
    String name = "glomers-" + ProcessHandle.current().pid() + "-" + System.nanoTime() + ".tmp";
    Path probe = Files.createFile(root.resolve(name));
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
