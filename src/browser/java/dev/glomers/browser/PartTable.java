package dev.glomers.browser;

import dev.glomers.browser.build.BuildPage;
import dev.glomers.browser.patch.Patch;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import io.smallrye.config.ConfigMapping;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configuration of all parts (stages of a challenge, such as 3d) in the browser build, which
 * has neither the {@code config} directory nor SmallRye Config. {@link BuildPage} embeds the table
 * as JSON, and the patches below make {@link Part} read its properties from the table.
 *
 * <p>The state can be static because the browser simulates only one run, of one part, at a time.
 *
 * @param parts each part's properties by name, with references such as <code>${other}</code> still
 *     unresolved. A property without a value is the empty string.
 */
public record PartTable(Map<String, Map<String, String>> parts) {
  /** The length of each unit of duration in milliseconds. A bare number means seconds. */
  private static final Map<String, Integer> MILLIS_PER_UNIT =
      Map.of("ms", 1, "", 1000, "s", 1000, "m", 60_000, "h", 3_600_000);

  /** The table that the patched methods of {@link Part} read. */
  private static PartTable installed = new PartTable(Map.of());

  /** The properties that the current run's address sets. They take precedence over the table. */
  private static Map<String, String> overrides = Map.of();

  /** Parses a table, and makes it the source of all parts' properties. */
  static PartTable install(String json) {
    installed = Json.ofTrustedText(json).as(PartTable.class);
    return installed;
  }

  /** Finds a part by its full name, such as {@code 3d-broadcast}, or its number, such as "3d". */
  Part findPart(String name) {
    for (String fullName : parts.keySet()) {
      boolean hasNumber = fullName.matches("\\d.*");
      if (fullName.equals(name) || (hasNumber && fullName.startsWith(name + "-"))) {
        return new Part(fullName, List.of());
      }
    }
    throw new IllegalArgumentException("unknown part: " + name);
  }

  @Patch(Part.class)
  public static Part with(Part self, Map<String, String> properties) {
    overrides = new TreeMap<>(properties);
    // Reading each property makes an unknown name fail at once.
    properties.keySet().forEach(name -> property(self, name));
    return self;
  }

  @Patch(Part.class)
  public static Object property(Part self, String name, Type type, String defaultValue) {
    return optionalProperty(self, name, (Class<?>) type, defaultValue).orElseThrow();
  }

  @Patch(Part.class)
  public static boolean declares(Part self, String property) {
    return Objects.requireNonNull(installed.parts.get(self.name())).containsKey(property);
  }

  @Patch(Part.class)
  public static Map<String, String> overridden(Part self) {
    return overrides;
  }

  @Patch(Part.class)
  public static String challenge(Part self) {
    return solution(self)
        .select(property(self, "glomers.challenge"), textbookChallenge(self))
        .orElse(Solution.TEXTBOOK.name());
  }

  @Patch(Part.class)
  public static Solution solution(Part self) {
    String name = property(self, Solution.PROPERTY);
    return name.isEmpty() ? Solution.TUNED : new Solution(name);
  }

  @Patch(Part.class)
  public static Optional<String> textbookChallenge(Part self) {
    return Optional.of(property(self, Solution.TEXTBOOK_PROPERTY)).filter(name -> !name.isEmpty());
  }

  @Patch(Part.class)
  public static List<OfficialTest> tests(Part self) {
    OfficialTest test = OfficialTest.of(property(self, "glomers.part.workload")).build();
    List<OfficialTest> tests = new ArrayList<>();
    // A part's second test starts from the options of the first and overrides some of them.
    for (String prefix : List.of("glomers.part.", "glomers.part.again.")) {
      OfficialTest.Builder builder = test.but();
      TestOption.ALL.stream()
          .filter(option -> !property(self, prefix + option.name()).isEmpty())
          .forEach(option -> builder.read(option, property(self, prefix + option.name())));
      test = builder.build();
      tests.add(test);
    }
    return tests;
  }

  @Patch(Part.class)
  public static Object config(Part self, Class<?> mapping) {
    return configValue(self, mapping.getAnnotation(ConfigMapping.class).prefix(), mapping);
  }

  /**
   * Returns the value for a {@code @ConfigProperty}. The code from {@code WiringCompiler} calls it.
   *
   * @param defaultValue the value of a property that is not set, or the empty string for none
   */
  public static Optional<Object> optionalProperty(
      Part part, String name, Class<?> type, String defaultValue) {
    boolean isSet = Objects.requireNonNull(installed.parts.get(part.name())).containsKey(name);
    String text = isSet ? property(part, name) : defaultValue;
    return text.isEmpty() ? Optional.empty() : Optional.of(convert(name, text, type));
  }

  /** Returns the value for a {@code @ConfigProperty} whose type is not {@link Optional}. */
  public static Object requiredProperty(
      Part part, String name, Class<?> type, String defaultValue) {
    return optionalProperty(part, name, type, defaultValue)
        .orElseThrow(() -> new IllegalArgumentException(name + ": this property is required"));
  }

  /** Returns the text of a property, applying any override and following any reference. */
  private static String property(Part part, String name) {
    String configured = Objects.requireNonNull(installed.parts.get(part.name())).get(name);
    if (configured == null) {
      throw new IllegalArgumentException(name + ": no such property");
    }
    String text = overrides.getOrDefault(name, configured);
    if (text.startsWith("${")) {
      String referencedName = text.substring(2).split("[:}]", -1)[0];
      return property(part, referencedName);
    }
    return text;
  }

  /**
   * Returns a property converted to the given type. For a configuration interface, returns a proxy
   * whose methods return the properties that have the given name as their prefix.
   */
  private static Object configValue(Part part, String name, Type type) {
    if (type instanceof Class<?> group && group.isInterface()) {
      Map<String, Object> values = new HashMap<>();
      for (var method : group.getMethods()) {
        String kebabCaseName = method.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        values.put(
            method.getName(),
            configValue(part, name + "." + kebabCaseName, method.getGenericReturnType()));
      }
      return Proxy.newProxyInstance(
          group.getClassLoader(),
          new Class<?>[] {group},
          (proxy, method, arguments) -> values.get(method.getName()));
    }
    return convert(name, property(part, name), type);
  }

  private static Object convert(String name, String text, Type type) {
    try {
      return convert(text, type);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(name + ": cannot be " + text, e);
    }
  }

  private static Object convert(String text, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type elementType = generic.getActualTypeArguments()[0];
      return generic.getRawType() == Optional.class
          ? Optional.of(text)
              .filter(value -> !value.isEmpty())
              .map(value -> convert(value, elementType))
          : Stream.of(text.split(",")).map(item -> convert(item, elementType)).toList();
    } else if (type == OptionalDouble.class) {
      return text.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(text));
    } else if (type == Duration.class) {
      return parseDuration(text.toLowerCase(Locale.ROOT));
    } else if (type == int.class) {
      return Integer.valueOf(text);
    } else if (type == long.class) {
      return Long.valueOf(text);
    } else if (type == double.class) {
      return Double.valueOf(text);
    } else if (type == boolean.class) {
      return List.of("true", "1", "yes", "y", "on").contains(text.toLowerCase(Locale.ROOT));
    } else if (type == String.class) {
      return text;
    }
    return Stream.of(((Class<?>) type).getEnumConstants())
        .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(text.replace('-', '_')))
        .findFirst()
        .orElseThrow();
  }

  /** Parses a lower-case duration with a single unit, such as "1.5s", "200ms" or "pt1m". */
  private static Duration parseDuration(String text) {
    String unit = text.replaceFirst("(pt)?[\\d.]+", "");
    int millisPerUnit = Objects.requireNonNull(MILLIS_PER_UNIT.get(unit));
    double amount = Double.parseDouble(text.replaceAll("[a-z]", ""));
    return Duration.ofNanos(Math.round(amount * millisPerUnit * 1e6));
  }
}
