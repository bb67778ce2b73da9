package dev.glomers.support.cleanup;

import dev.glomers.support.files.Directories;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Owns the processes and the temporary directories of one job, such as a build or a cluster.
 * Closing the scope kills the processes with everything that they have started, and then deletes
 * the directories. A scope that is still open when this process exits is cleaned up then, also
 * after Ctrl-C or SIGTERM. This class is thread-safe.
 *
 * <p>Once the exit has begun, {@link #open} and {@link #close} never return. A job therefore cannot
 * report the death of its processes as a failure of the user's program.
 */
public final class CleanupScope implements AutoCloseable {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  /** The names of directories are short, because the path of a socket has only 104 bytes. */
  private static final long DIRECTORY_NAME_COUNT = 1L << 40;

  /** Another thread may create a file while a directory is being deleted. */
  private static final int MAX_DELETE_ATTEMPTS = 3;

  private static final OpenScopes OPEN_SCOPES = new OpenScopes();

  private final ProcessMark mark = ProcessMark.random();
  private final List<Runnable> firstActions = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();
  private final List<Path> directories = new ArrayList<>();
  private final Runnable cleanUp = this::cleanUp;
  private boolean isClosed;

  private CleanupScope() {}

  public static CleanupScope open() {
    CleanupScope scope = new CleanupScope();
    OPEN_SCOPES.add(scope.cleanUp);
    return scope;
  }

  /** Cleans up all scopes, for a caller that is about to halt the JVM. */
  public static void closeAllBeforeHalt() {
    OPEN_SCOPES.cleanUpForExit();
  }

  /** Returns the directory in which the system keeps temporary files, such as {@code /tmp}. */
  public static Path systemDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
  }

  /** Creates an empty temporary directory that only this user may access. */
  public Path newDirectory() throws IOException {
    return newDirectoryIn(systemDirectory());
  }

  /** Creates a temporary directory in an existing one, whose other content is never deleted. */
  public synchronized Path newDirectoryIn(Path parent) throws IOException {
    requireOpen();
    long number = ThreadLocalRandom.current().nextLong(DIRECTORY_NAME_COUNT);
    Path directory =
        Files.createDirectory(
            parent.toAbsolutePath().resolve("glomers-" + Long.toString(number, 36)),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    directories.add(directory);
    return directory;
  }

  /** Starts a process that belongs to this scope, as do all processes that it starts. */
  public synchronized Process start(ProcessBuilder command) throws IOException {
    requireOpen();
    Process process = mark.start(command);
    processes.add(process);
    return process;
  }

  /**
   * Starts a tool that gets SIGTERM and a moment to exit before it is killed. That lets a tool such
   * as {@code make} delete an output that it has written only in part.
   */
  public synchronized Process startTool(ProcessBuilder command) throws IOException {
    Process tool = start(command);
    firstActions.add(() -> Processes.terminateTree(tool));
    return tool;
  }

  /** Adds an action that runs when the scope is cleaned up, before any process is killed. */
  public synchronized void onClose(Runnable action) {
    firstActions.add(action);
  }

  /** Gives up the processes that have been started so far, so that they outlive this scope. */
  public synchronized void releaseProcesses() {
    processes.clear();
  }

  private void requireOpen() throws IOException {
    if (isClosed) {
      throw new IOException("the job has been stopped");
    }
  }

  /** Cleans up completely, even if the calling thread has been interrupted. */
  @Override
  public void close() {
    cleanUp();
    OPEN_SCOPES.remove(cleanUp);
  }

  private synchronized void cleanUp() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    firstActions.forEach(Runnable::run);
    if (!processes.isEmpty()) {
      processes.forEach(process -> Processes.killTree(process.toHandle()));
      mark.killAll(EXIT_TIMEOUT);
      processes.forEach(process -> Processes.awaitExit(process, EXIT_TIMEOUT));
    }
    directories.forEach(CleanupScope::delete);
  }

  /** A directory that cannot be deleted must not cost the job its result. */
  private static void delete(Path directory) {
    for (int attempt = 1; attempt <= MAX_DELETE_ATTEMPTS; attempt++) {
      try {
        Directories.deleteTree(directory);
        return;
      } catch (IOException e) {
        if (attempt == MAX_DELETE_ATTEMPTS) {
          Notice.print("cannot delete the temporary directory " + directory + ": " + e);
        }
      }
    }
  }
}
