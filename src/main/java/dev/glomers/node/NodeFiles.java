package dev.glomers.node;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The paths of one journal and its lock file within a data directory.
 *
 * @param name the name of both files without their extensions: {@code n1} for the node's synced
 *     journal, and {@code n1@kafka@gossip} for the temporary journal of a challenge's engine
 */
record NodeFiles(Path directory, String name) {
  private static final String JOURNAL_EXTENSION = ".journal";

  static NodeFiles synced(Path directory, String node) {
    return new NodeFiles(directory, encode(node));
  }

  static NodeFiles temporary(Path directory, String node, String challenge, String engine) {
    return new NodeFiles(directory, String.join("@", encode(node), encode(challenge), engine));
  }

  /** Returns the journals that exist in a directory. */
  static List<NodeFiles> list(Path directory) throws IOException {
    List<NodeFiles> journals = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (name.endsWith(JOURNAL_EXTENSION)) {
          journals.add(new NodeFiles(directory, name.substring(0, name.lastIndexOf('.'))));
        }
      }
    }
    return journals;
  }

  boolean isSynced(String node) {
    return name.equals(encode(node));
  }

  boolean isTemporary(String node, String challenge) {
    return name.startsWith(temporary(directory, node, challenge, "").name());
  }

  /** URL-encodes a text, so that every text yields a valid and distinct name without an "@". */
  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  Path journal() {
    return directory.resolve(name + JOURNAL_EXTENSION);
  }

  Path lockFile() {
    return directory.resolve(name + ".lock");
  }
}
