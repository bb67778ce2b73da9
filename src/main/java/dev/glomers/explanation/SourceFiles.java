package dev.glomers.explanation;

import dev.glomers.simulation.evidence.SourceLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the text of the source lines that an explanation cites. */
public final class SourceFiles {
  private SourceFiles() {}

  /** Returns the text of a line, or empty if its file is not on this machine. */
  public static Optional<String> read(SourceLine line) {
    try {
      Path file = Path.of(line.path());
      if (!line.path().endsWith(".go") || !Files.isRegularFile(file) || line.number() < 1) {
        return Optional.empty();
      }
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return text.lines().skip(line.number() - 1L).findFirst();
    } catch (IOException | InvalidPathException notAtHand) {
      return Optional.empty();
    }
  }
}
