package dev.glomers.cli;

import dev.glomers.cli.sweep.UserError;
import dev.glomers.part.NodeNames;
import dev.glomers.part.TextFiles;
import java.io.IOException;
import java.io.LineNumberReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the file of {@code --nodes-file}. Line ends or commas separate the names, a name may stand
 * in quotes, and {@code #} starts a comment. No valid name contains any of these characters.
 */
final class NodesFile {
  private NodesFile() {}

  /**
   * Returns the names in the file.
   *
   * @throws UserError if the file is unreadable, has no name, or has a name that is not allowed
   */
  static List<String> read(Path file) {
    List<String> names = new ArrayList<>();
    try (LineNumberReader lines = new LineNumberReader(TextFiles.open(file))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        names.addAll(parseLine(line, file + ", line " + lines.getLineNumber()));
      }
    } catch (IOException e) {
      throw new UserError("--nodes-file: cannot read " + e.getMessage());
    }
    UserError.throwUnless(!names.isEmpty(), "--nodes-file: " + file + " contains no names");
    return names;
  }

  private static List<String> parseLine(String line, String location) {
    String withoutComment = line.split("#", 2)[0];
    List<String> names = new ArrayList<>();
    for (String field : withoutComment.split(",", -1)) {
      if (!field.isBlank()) {
        String unquoted = field.strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
        try {
          names.addAll(NodeNames.parse(unquoted));
        } catch (IllegalArgumentException e) {
          throw new UserError("--nodes-file: " + location + ": " + e.getMessage());
        }
      }
    }
    return names;
  }
}
