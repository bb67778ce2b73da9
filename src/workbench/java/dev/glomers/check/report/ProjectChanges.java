package dev.glomers.check.report;

import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The files of one kind of project, as {@code --watch} polls them. */
public interface ProjectChanges {
  /** Returns a file that has changed since the last look, relative to the working directory. */
  Optional<Path> findChange() throws IOException;

  /** Lists the further files that a program could read, for an {@link IdleWatcher}. */
  default FileSnapshot scanProducts() throws IOException {
    return FileSnapshot.EMPTY;
  }
}
