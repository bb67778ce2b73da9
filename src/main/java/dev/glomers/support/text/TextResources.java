package dev.glomers.support.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Reads the text files that the build has copied into the application. */
public final class TextResources {
  private TextResources() {}

  /**
   * Returns the text of a resource with Unix line ends, even if a clone on Windows has changed
   * them.
   *
   * @param name the absolute name of the resource
   */
  public static String read(String name) {
    try (InputStream in = TextResources.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8)
          .replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
