package dev.glomers.output.files;

import dev.glomers.support.error.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The files to which a run is written. Each is null unless the user has asked for it.
 *
 * @param report the HTML file that shows the run in the visualizer
 * @param trace every event of the run, as JSON lines
 * @param history the clients' operations, in Jepsen's EDN format
 */
public record OutputFiles(@Nullable Path report, @Nullable Path trace, @Nullable Path history) {
  public static final OutputFiles NONE = new OutputFiles(null, null, null);

  /** Checks the paths before any test runs, so that a typo does not waste a long run. */
  public OutputFiles {
    requireUsable(trace);
    requireUsable(report);
    requireUsable(history);
  }

  private static void requireUsable(@Nullable Path file) {
    if (file != null) {
      Path directory = file.toAbsolutePath().resolveSibling("");
      UserError.throwUnless(Files.isDirectory(directory), "no such directory: " + directory);
      UserError.throwUnless(file.getFileName() != null, "not a file name: " + file);
    }
  }
}
