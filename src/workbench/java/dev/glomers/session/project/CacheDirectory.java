package dev.glomers.session.project;

import dev.glomers.support.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The directory in which a project keeps the results of its checks. The user may delete it. */
public record CacheDirectory(Path path) {
  static final String NAME = ".glomers-cache";

  public static CacheDirectory ofProject(Path root) {
    return new CacheDirectory(root.resolve(NAME));
  }

  /** Returns the directory for the results of a rival, which must not replace those of its part. */
  public static CacheDirectory ofRival(ProgramSettings rival) {
    String name = "rival-%.8s".formatted(Sha256.of(rival.describeValues()));
    return new CacheDirectory(ofProject(rival.root()).resolve(name));
  }

  public Path resolve(String name) {
    return path.resolve(name);
  }

  /** Creates the directory if it is missing, hides it from Git, and returns its path. */
  public Path create() throws IOException {
    Files.createDirectories(path);
    Files.writeString(path.resolve(".gitignore"), "*\n");
    return path;
  }
}
