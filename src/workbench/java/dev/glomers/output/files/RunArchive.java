package dev.glomers.output.files;

import dev.glomers.output.store.ResultStore;
import dev.glomers.output.store.RunWriter;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stores the runs of one {@code glomers test} command, and reports on stderr where they are. Runs
 * are stored by default, so a failure to store them is no error: it causes one warning for the
 * whole command.
 */
public final class RunArchive {
  private final Optional<ResultStore> store;
  private final List<Path> storedRuns = new ArrayList<>();
  private final AtomicBoolean warned = new AtomicBoolean();

  /** Creates an archive that writes to a store, or that stores nothing if the store is absent. */
  public RunArchive(Optional<ResultStore> store) {
    this.store = store;
  }

  /** Creates the directory of a run. Returns empty if the run will not be stored. */
  Optional<RunWriter> begin(OfficialTest test) {
    if (store.isEmpty()) {
      return Optional.empty();
    }
    try {
      OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
      return Optional.of(new RunWriter(store.get(), test, now, this::warn));
    } catch (IOException e) {
      warn(store.get().root(), e);
      return Optional.empty();
    }
  }

  /** Writes the files of a finished run. */
  void finish(RunWriter writer, Run run, String htmlReport) {
    if (writer.writeFiles(run, htmlReport)) {
      storedRuns.add(writer.directory());
    }
  }

  /** Prints one line that says where the runs are, unless no run was stored. */
  public void printLocation() {
    int count = storedRuns.size();
    if (count > 0) {
      String runs = count == 1 ? "the run" : count + " runs, the last";
      String path = storedRuns.get(count - 1).toString();
      String message = Notice.PREFIX + "stored " + runs + " in";
      // Wrapping would break a long path, which the user may want to copy.
      boolean fits = Layout.columns(message + " " + path) <= Layout.current().width();
      System.err.println(message + (fits ? " " : System.lineSeparator()) + path);
    }
  }

  private void warn(Path path, IOException failure) {
    if (!warned.getAndSet(true)) {
      Notice.print("warning: cannot write " + path + ": " + reason(failure));
    }
  }

  /** The messages of the most common exceptions consist only of a path. */
  private static String reason(IOException failure) {
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (failure instanceof NoSuchFileException) {
      return "no such directory";
    }
    if (failure instanceof FileAlreadyExistsException) {
      return "not a directory";
    }
    String reason =
        failure instanceof FileSystemException system ? system.getReason() : failure.getMessage();
    return Objects.requireNonNullElse(reason, failure.toString());
  }
}
