package dev.glomers.output.terminal;

import dev.glomers.support.installation.CommandPath;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Optional;

/** Opens a page in the user's web browser. */
public final class Browser {
  private Browser() {}

  /** Opens a file without waiting. Does nothing on a machine that has no desktop. */
  public static void open(Path page) throws IOException {
    boolean isMac = System.getProperty("os.name").startsWith("Mac");
    Optional<Path> opener = CommandPath.find(Path.of(isMac ? "open" : "xdg-open"));
    if (opener.isPresent()) {
      new ProcessBuilder(opener.get().toString(), page.toAbsolutePath().toString())
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start()
          .getOutputStream()
          .close();
    }
  }
}
