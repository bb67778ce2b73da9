package dev.glomers.node;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The paths of one node's journal and lock file within a data directory. */
record NodeFiles(Path directory, String node) {
  static final String JOURNAL_EXTENSION = ".journal";

  Path journal() {
    return file(JOURNAL_EXTENSION);
  }

  Path lockFile() {
    return file(".lock");
  }

  /** URL-encodes the node id, so that every id yields a valid and distinct file name. */
  private Path file(String extension) {
    return directory.resolve(URLEncoder.encode(node, StandardCharsets.UTF_8) + extension);
  }
}
