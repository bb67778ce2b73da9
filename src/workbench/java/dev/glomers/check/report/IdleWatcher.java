package dev.glomers.check.report;

import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports the changes of files that do not look like source, such as a build that the user makes in
 * another terminal. A check writes such files too, so they count only while no check is running.
 */
public final class IdleWatcher implements ProjectChanges {
  private final ProjectChanges project;
  private int runningChecks;

  /** The files at the last look, or null if a check is running or has yet to run. */
  private @Nullable FileSnapshot files;

  public IdleWatcher(ProjectChanges project) {
    this.project = project;
  }

  /** Returns a checker during whose checks this watcher reports nothing. */
  public WatchLoop.Checker pausedDuring(WatchLoop.Checker checker) {
    return rerun -> {
      pause();
      try {
        return checker.check(rerun);
      } finally {
        resume();
      }
    };
  }

  private synchronized void pause() {
    runningChecks++;
    files = null;
  }

  /** A canceled check may end after its successor has begun. */
  private synchronized void resume() throws IOException {
    runningChecks--;
    files = runningChecks == 0 ? project.scanProducts() : null;
  }

  @Override
  public synchronized Optional<Path> findChange() throws IOException {
    FileSnapshot earlier = files;
    if (earlier == null) {
      return Optional.empty();
    }
    FileSnapshot now = project.scanProducts();
    files = now;
    return now.touchedSince(earlier).stream()
        .filter(file -> !FileSnapshot.readStart(file).contains(SaveWatcher.BANNER))
        .findFirst()
        .map(SaveWatcher::nameOf);
  }
}
