package dev.glomers.node;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Names the files that one node keeps in a data directory. */
record NodeFiles(Path directory, String node) {
  Path journal() {
    return file(".journal");
  }

  Path lock() {
    return file(".lock");
  }

  /** Every node id gives a valid file name, and different ids give different names. */
  private Path file(String extension) {
    return directory.resolve(URLEncoder.encode(node, StandardCharsets.UTF_8) + extension);
  }
}
