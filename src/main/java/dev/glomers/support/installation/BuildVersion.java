package dev.glomers.support.installation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The version of this program, which the build writes to the resource {@code version.txt}. */
public final class BuildVersion {
  private BuildVersion() {}

  /**
   * Returns the version number and the Git commit, such as {@code 1.0 (5f86509-changed)}. The
   * suffix {@code -changed} means that the sources had uncommitted changes.
   */
  public static String text() {
    try (InputStream in = BuildVersion.class.getResourceAsStream("version.txt")) {
      Objects.requireNonNull(in, "the resource version.txt is missing; build with Maven");
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
