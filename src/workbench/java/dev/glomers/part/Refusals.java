package dev.glomers.part;

import io.smallrye.config.SmallRyeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds the file and the line to a message about a refused value of a part. A command cannot leave
 * this to the configuration of its process, which lacks the part's files.
 */
public final class Refusals {
  /** The properties below {@code glomers.part} whose values become those of an option. */
  private static final Map<String, List<String>> FURTHER_SOURCES =
      Map.of(
          TestOption.NEMESIS.name(),
          List.of("check.required-faults", "check.advised-faults", "withstands"),
          TestOption.CONSISTENCY_MODELS.name(),
          List.of("keeps"));

  private Refusals() {}

  /** Returns the failure with its lines, or the failure itself if it concerns no property. */
  public static RuntimeException locate(Part part, RuntimeException failure) {
    return InvalidPartException.explain(part.load(), failure);
  }

  /** Adds the line of a property to a message, if a file sets the property. */
  public static String locate(Part part, String property, String message) {
    return part.load().lines().addTo(message, property);
  }

  /**
   * Returns the failure of a test with its line, if the failure is an {@link
   * InvalidOptionException} about a value that the part has supplied. Otherwise returns the failure
   * itself.
   */
  public static RuntimeException locateOption(Part part, RuntimeException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof InvalidOptionException invalid) {
        return findProperty(part.configuration(), invalid)
            .filter(property -> !part.load().lines().linesOf(property).isEmpty())
            .map(property -> locate(part, invalid.blame(property)))
            .orElse(failure);
      }
    }
    return failure;
  }

  private static Optional<String> findProperty(
      SmallRyeConfig config, InvalidOptionException invalid) {
    List<String> names = new ArrayList<>(List.of(invalid.option(), "again." + invalid.option()));
    names.addAll(FURTHER_SOURCES.getOrDefault(invalid.option(), List.of()));
    List<String> properties = new ArrayList<>();
    for (String name : names) {
      properties.add(PartProperties.FIRST_TEST_PREFIX + name);
      properties.addAll(config.getIndexedProperties(PartProperties.FIRST_TEST_PREFIX + name));
    }
    return properties.stream()
        .filter(
            property ->
                hasElement(config.getConfigValue(property).getValueOrDefault(""), invalid.value()))
        .findFirst();
  }

  private static boolean hasElement(String list, String element) {
    return List.of(list.strip().split("\\s*,\\s*")).contains(element);
  }
}
