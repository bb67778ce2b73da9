package dev.glomers.browser.patch;

import dev.glomers.browser.config.PartProperties;
import dev.glomers.browser.config.PartTable;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Patches that make {@link Part} read its properties from a {@link PartTable} instead of files.
 *
 * <p>The state can be static because the browser simulates only one run, of one part, at a time.
 */
public final class PartPatches {
  private static PartTable table = new PartTable(Map.of());

  /** The properties that the current run's address sets. They take precedence over the table. */
  private static Map<String, String> overrides = Map.of();

  private PartPatches() {}

  /** Makes a table the source of all parts' properties. */
  public static void install(PartTable newTable) {
    table = newTable;
  }

  @Patch(Part.class)
  public static Part with(Part self, Map<String, String> properties) {
    overrides = new TreeMap<>(properties);
    // Reading each property makes an unknown name fail at once.
    properties.keySet().forEach(propertiesOf(self)::text);
    return self;
  }

  @Patch(Part.class)
  public static Object property(Part self, String name, Type type, String defaultValue) {
    return optionalProperty(self, name, (Class<?>) type, defaultValue).orElseThrow();
  }

  @Patch(Part.class)
  public static boolean declares(Part self, String property) {
    return propertiesOf(self).declares(property);
  }

  @Patch(Part.class)
  public static Map<String, String> overridden(Part self) {
    return overrides;
  }

  /** A browser has no environment variables. */
  @Patch(Part.class)
  public static List<String> secrets(Part self) {
    return List.of();
  }

  @Patch(Part.class)
  public static String challenge(Part self) {
    return solution(self)
        .select(propertiesOf(self).text("glomers.challenge"), textbookChallenge(self))
        .orElse(Solution.TEXTBOOK.name());
  }

  @Patch(Part.class)
  public static Solution solution(Part self) {
    String name = propertiesOf(self).text(Solution.PROPERTY);
    return name.isEmpty() ? Solution.TUNED : new Solution(name);
  }

  @Patch(Part.class)
  public static Optional<String> textbookChallenge(Part self) {
    return Optional.of(propertiesOf(self).text(Solution.TEXTBOOK_PROPERTY))
        .filter(name -> !name.isEmpty());
  }

  @Patch(Part.class)
  public static List<OfficialTest> tests(Part self) {
    PartProperties properties = propertiesOf(self);
    OfficialTest test = OfficialTest.of(properties.text("glomers.part.workload")).build();
    List<OfficialTest> tests = new ArrayList<>();
    // A part's second test starts from the options of the first and overrides some of them.
    for (String prefix : List.of("glomers.part.", "glomers.part.again.")) {
      OfficialTest.Builder builder = test.but();
      TestOption.ALL.stream()
          .filter(option -> !properties.text(prefix + option.name()).isEmpty())
          .forEach(option -> builder.read(option, properties.text(prefix + option.name())));
      test = builder.build();
      tests.add(test);
    }
    return tests;
  }

  @Patch(Part.class)
  public static Object config(Part self, Class<?> mapping) {
    return propertiesOf(self).mapping(mapping);
  }

  /**
   * Returns the value for a {@code @ConfigProperty}. The code from {@code GraphCompiler} calls it.
   *
   * @param defaultValue the value of a property that is not set, or the empty string for none
   */
  public static Optional<Object> optionalProperty(
      Part part, String name, Class<?> type, String defaultValue) {
    return propertiesOf(part).value(name, type, defaultValue);
  }

  /** Returns the value for a {@code @ConfigProperty} whose type is not {@link Optional}. */
  public static Object requiredProperty(
      Part part, String name, Class<?> type, String defaultValue) {
    return optionalProperty(part, name, type, defaultValue)
        .orElseThrow(() -> new IllegalArgumentException(name + ": this property is required"));
  }

  private static PartProperties propertiesOf(Part part) {
    return table.propertiesOf(part, overrides);
  }
}
