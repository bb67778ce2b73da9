package dev.glomers.check.selection;

import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/**
 * The random key of all hashes in a project's cache. The cache may be published, and a plain hash
 * of a variable or of a file would confirm a guess of a password. The key is therefore kept outside
 * the project, and also outside the user's cache directory, which CI jobs share.
 */
record HashKey(String key) {
  /** Returns the key of the user who runs this process. */
  static HashKey ofUser() {
    String variable = System.getenv().getOrDefault("XDG_STATE_HOME", "");
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    Path state = variable.isEmpty() ? Path.of(home, ".local/state") : Path.of(variable);
    return readOrCreate(state.resolve("glomers"));
  }

  /** Returns the key in a directory. If that is unusable, the key serves only this check. */
  static HashKey readOrCreate(Path directory) {
    Path file = directory.resolve("key");
    String newKey = UUID.randomUUID().toString();
    try {
      if (file.toFile().length() < newKey.length()) {
        // Only its owner can read a temporary file.
        Path draft = Files.createTempFile(Files.createDirectories(directory), "key", ".tmp");
        Files.move(Files.writeString(draft, newKey), file, StandardCopyOption.ATOMIC_MOVE);
      }
      return new HashKey(Files.readString(file));
    } catch (IOException unusable) {
      Notice.printOnce(
          "no pass is remembered, because %s is not usable; set XDG_STATE_HOME to a writable directory"
              .formatted(file));
      return new HashKey(newKey);
    }
  }

  /** Returns a hash of a text that only the holder of this key can compute. */
  String hash(String text) {
    return Sha256.of(key + Sha256.of(text));
  }
}
