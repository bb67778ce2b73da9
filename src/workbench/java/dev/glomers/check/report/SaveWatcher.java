package dev.glomers.check.report;

import dev.glomers.check.guess.Guess;
import dev.glomers.session.beans.Fingerprint;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.session.project.ProjectFiles;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.text.Notice;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports each change of a project's source. A file that is written again with the same content has
 * not changed, so a build that generates source causes no endless restarts.
 *
 * <p>The watcher polls, because Java's {@code WatchService} takes seconds on macOS and misses the
 * changes in a Docker mount.
 */
public final class SaveWatcher implements ProjectChanges {
  /**
   * The first line of {@code glomers check --watch}. A file that contains it is a copy of that
   * command's output, such as {@code tee} writes, and is no source.
   */
  static final String BANNER = "Glomers checks your project after each save.";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** The pause between scans is at least this multiple of a scan's duration. */
  private static final int PAUSE_FACTOR = 10;

  /** Finds the project, which may begin to exist during the watch. */
  private final Supplier<Path> root;

  private final Optional<UserProgram> namedProgram;
  private final Map<Path, Optional<String>> hashesByFile = new HashMap<>();
  private FileSnapshot sources;

  /** The programs, whose settings tell their source from the products of their builds. */
  private volatile List<ProgramSettings> programs;

  /** Takes the first look at the files. {@link #findChange} takes the further ones. */
  public SaveWatcher(Supplier<Path> root, Optional<UserProgram> namedProgram) throws IOException {
    this.root = root;
    this.namedProgram = namedProgram;
    programs = readPrograms();
    sources = scan();
    sources.files().forEach(file -> hashesByFile.put(file, hashOf(file)));
  }

  /**
   * Starts a thread that passes one changed file of each save to a consumer, until the process
   * ends.
   */
  public static void start(ProjectChanges changes, Consumer<Path> onSave) {
    Tasks.newDaemon("files", () -> poll(changes, onSave)).start();
  }

  /** Takes the first look at the inputs of a Quarkus project. */
  public static ProjectChanges ofBeans(Path root) throws IOException {
    AtomicReference<Fingerprint> latest = new AtomicReference<>(Fingerprint.ofRun(root));
    return () -> {
      Fingerprint now = Fingerprint.ofRun(root);
      return now.findDifference(latest.getAndSet(now)).map(file -> nameOf(root.resolve(file)));
    };
  }

  private static void poll(ProjectChanges changes, Consumer<Path> onSave) {
    while (true) {
      long startNanos = System.nanoTime();
      try {
        changes.findChange().ifPresent(onSave);
      } catch (IOException | RuntimeException e) {
        Notice.printOnce("cannot watch the files: " + e.getMessage());
      }
      long pauseNanos = PAUSE_FACTOR * (System.nanoTime() - startNanos);
      LockSupport.parkNanos(Math.max(pauseNanos, POLL_INTERVAL.toNanos()));
    }
  }

  @Override
  public Optional<Path> findChange() throws IOException {
    FileSnapshot earlier = sources;
    sources = scan();
    if (sources.touchedSince(earlier).stream().anyMatch(file -> file.endsWith(ProjectFile.NAME))) {
      programs = readPrograms();
      sources = scan();
    }
    Optional<Path> changed = Optional.empty();
    for (Path file : sources.touchedSince(earlier)) {
      Optional<String> hash = hashOf(file);
      if (!hash.equals(hashesByFile.getOrDefault(file, Optional.empty()))) {
        changed = Optional.of(nameOf(file));
      }
      hashesByFile.put(file, hash);
    }
    return changed;
  }

  static Path nameOf(Path file) {
    return ProgramSettings.fromWorkingDirectory(file).normalize();
  }

  /** Returns empty for a file that is missing or empty, or that a check writes. */
  private Optional<String> hashOf(Path file) {
    String text = sources.stamps().containsKey(file) ? FileSnapshot.readStart(file) : "";
    return text.isEmpty() || text.contains(BANNER) || Guess.isSaved(text)
        ? Optional.empty()
        : Optional.of(sources.hashOf(file));
  }

  /** A program that Glomers compiles from Go or Rust does not depend on the products of tools. */
  @Override
  public FileSnapshot scanProducts() throws IOException {
    boolean hasExecutable =
        programs.stream()
            .map(ProgramSettings::settings)
            .anyMatch(keys -> keys.containsKey("bin") && !keys.containsKey("cargo"));
    return hasExecutable ? ProjectFiles.products(root.get()) : FileSnapshot.EMPTY;
  }

  private FileSnapshot scan() throws IOException {
    try {
      return ProjectFiles.sources(root.get(), programs);
    } catch (UserError programIsTooLarge) {
      // The check reports the mistake, and the save that repairs it must be seen.
      return ProjectFiles.sources(root.get(), List.of());
    }
  }

  private List<ProgramSettings> readPrograms() {
    if (namedProgram.isPresent()) {
      return List.of(ProgramSettings.of(root.get(), namedProgram.get()));
    }
    try {
      return ProjectFile.read(root.get()).programs();
    } catch (IOException | UserError | ConfigurationException invalid) {
      return List.of(); // The check reports the mistake.
    }
  }
}
