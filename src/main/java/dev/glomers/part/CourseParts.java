package dev.glomers.part;

import static io.smallrye.config.ProfileConfigSourceInterceptor.activeName;

import dev.glomers.config.source.ConfigFile;
import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.Ordinals;
import dev.glomers.support.text.TextResources;
import io.smallrye.config.common.MapBackedConfigSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * The official tests of the 14 parts, which the library carries for separate projects. Such a
 * project needs only one line for a part: {@code %3c-broadcast.glomers.challenge=my-broadcast}.
 */
public final class CourseParts {
  /** The full names of the 14 parts. */
  public static final List<String> NAMES =
      List.of(
          "1-echo",
          "2-unique-ids",
          "3a-broadcast",
          "3b-broadcast",
          "3c-broadcast",
          "3d-broadcast",
          "3e-broadcast",
          "4-g-counter",
          "5a-kafka",
          "5b-kafka",
          "5c-kafka",
          "6a-txn",
          "6b-txn",
          "6c-txn");

  /** Matches the keys of a part's test and textbook solution, but none about our tuned solution. */
  private static final String INHERITED_KEY =
      "glomers\\.(textbook\\.|part\\.(?!goal\\.|keeps|withstands)).*";

  private CourseParts() {}

  /** Returns the full name of the part with this name or number. */
  static Optional<String> resolveName(String nameOrNumber) {
    return NAMES.stream()
        .filter(name -> name.equals(nameOrNumber) || name.startsWith(nameOrNumber + "-"))
        .findFirst();
  }

  /** Returns the official test of one of the {@link #NAMES}. It never selects a challenge. */
  static ConfigSource testOf(String part) {
    String name = "the official test of " + part;
    Map<String, String> values = new HashMap<>();
    read(FileNames.SHARED)
        .forEach((key, value) -> values.put(activeName(key, List.of(part)), value));
    values.keySet().removeIf(key -> !key.startsWith("glomers.textbook."));
    values.putAll(read(FileNames.of(part)));
    values.keySet().removeIf(key -> !key.matches(INHERITED_KEY));
    return new MapBackedConfigSource(name, values, Ordinals.OFFICIAL_TEST) {};
  }

  private static Map<String, String> read(String fileName) {
    String text = TextResources.read("/dev/glomers/parts/" + fileName);
    return new ConfigFile(fileName, text).toSource(0).getProperties();
  }
}
