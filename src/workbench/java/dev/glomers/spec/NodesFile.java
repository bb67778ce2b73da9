package dev.glomers.spec;

import dev.glomers.part.NodeNames;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The file of {@code --nodes-file}. Line ends or commas separate the names, a name may stand in
 * quotes, and {@code #} starts a comment. No valid name contains any of these characters.
 */
public record NodesFile(Path path, List<String> lines) {
  public static NodesFile read(Path path) {
    try {
      return new NodesFile(path, TextFiles.read(path).lines().toList());
    } catch (IOException e) {
      throw new UserError("--nodes-file: cannot read " + e.getMessage());
    }
  }

  /**
   * Returns the names in the file.
   *
   * @throws UserError if the file has no name, or has a name that is not allowed
   */
  public List<String> names() {
    List<String> names = new ArrayList<>();
    for (int index = 0; index < lines.size(); index++) {
      names.addAll(parseLine(lines.get(index), path + ", line " + (index + 1)));
    }
    UserError.throwUnless(!names.isEmpty(), "--nodes-file: " + path + " contains no names");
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
