package dev.glomers.simulation.logging;

import dev.glomers.part.CurrentPart;
import dev.glomers.part.Part;
import dev.glomers.part.Refusals;
import dev.glomers.support.error.InvalidSettingException;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jboss.logmanager.LogContext;
import org.jspecify.annotations.Nullable;

/** The {@code quarkus.log} properties that decide which records a node's console shows, and how. */
final class LogSettings {
  /** The name of the category from which all other categories inherit. */
  static final String ROOT = "";

  /** The format that {@code application.properties} gives a real node. */
  private static final String DEFAULT_FORMAT = "%-5p [%c{3.}] %s%e%n";

  private static final Pattern CATEGORY_PROPERTY =
      Pattern.compile("quarkus\\.log\\.category\\.\"?([^\"]+)\"?\\.(level|min-level)");

  /** The settings of each part. The null key stands for nodes that belong to no part. */
  private static final Map<@Nullable Part, LogSettings> CACHE =
      Collections.synchronizedMap(new WeakHashMap<>());

  // The configured level and min-level of each category. Both maps have an entry for the root.
  private final Map<String, Level> levels = new HashMap<>();
  private final Map<String, Level> minLevels = new HashMap<>();

  private final Level consoleLevel;
  private final RecordFormat format;

  private LogSettings(Config config) {
    levels.put(ROOT, readLevel(config, "quarkus.log.level").orElse(Level.INFO));
    minLevels.put(ROOT, readLevel(config, "quarkus.log.min-level").orElse(Level.FINE));
    for (String property : config.getPropertyNames()) {
      Matcher category = CATEGORY_PROPERTY.matcher(property);
      if (category.matches()) {
        Map<String, Level> target = category.group(2).equals("level") ? levels : minLevels;
        readLevel(config, property).ifPresent(level -> target.put(category.group(1), level));
      }
    }
    consoleLevel =
        hasConsole(config)
            ? readLevel(config, "quarkus.log.console.level").orElse(Level.ALL)
            : Level.OFF;
    Optional<String> pattern = config.getOptionalValue("quarkus.log.console.format", String.class);
    format = new RecordFormat(pattern.orElse(DEFAULT_FORMAT));
  }

  /**
   * Returns the settings of the thread's current part. Without a part, the settings come from
   * system properties, environment variables and {@code application.properties}.
   *
   * @throws ConfigValidationException if a property names no level
   */
  static LogSettings ofCurrentPart() {
    return CACHE.computeIfAbsent(
        CurrentPart.get(),
        part -> new LogSettings(part == null ? defaultConfig() : part.configuration()));
  }

  private static Config defaultConfig() {
    return new SmallRyeConfigBuilder()
        .forClassLoader(LogSettings.class.getClassLoader())
        .addDefaultInterceptors()
        .addDefaultSources()
        .withProfile("test")
        .build();
  }

  /** Quarkus accepts two spellings of this property. */
  private static boolean hasConsole(Config config) {
    return config
        .getOptionalValue("quarkus.log.console.enable", Boolean.class)
        .or(() -> config.getOptionalValue("quarkus.log.console.enabled", Boolean.class))
        .orElse(true);
  }

  private static Optional<Level> readLevel(Config config, String property) {
    return config
        .getOptionalValue(property, String.class)
        .filter(name -> !name.equalsIgnoreCase("inherit"))
        .map(name -> parseLevel(property, name));
  }

  private static Level parseLevel(String property, String name) {
    try {
      return LogContext.getLogContext().getLevelForName(name.strip().toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      RuntimeException refusal =
          new InvalidSettingException(
              property, name + " is not a log level such as DEBUG, INFO or WARN");
      Part part = CurrentPart.get();
      throw part == null ? refusal : Refusals.locate(part, refusal);
    }
  }

  /** Returns the categories that have a level of their own, including {@link #ROOT}. */
  Set<String> categories() {
    return levels.keySet();
  }

  static String categoryOf(LogRecord record) {
    return Objects.requireNonNullElse(record.getLoggerName(), ROOT);
  }

  /** Returns whether a real node's console would show a record. */
  boolean shows(LogRecord record) {
    return record.getLevel().intValue() >= levelOf(categoryOf(record)).intValue();
  }

  /** Returns the lowest level that a category shows. As in Quarkus, min-level is a lower bound. */
  Level levelOf(String category) {
    return higher(
        consoleLevel, higher(inherited(levels, category), inherited(minLevels, category)));
  }

  RecordFormat format() {
    return format;
  }

  /** Returns the level of a category, or else of its closest ancestor that has one. */
  private static Level inherited(Map<String, Level> levelsByCategory, String category) {
    Level level = levelsByCategory.get(category);
    return level != null ? level : inherited(levelsByCategory, parentOf(category));
  }

  private static String parentOf(String category) {
    return category.substring(0, Math.max(0, category.lastIndexOf('.')));
  }

  private static Level higher(Level first, Level second) {
    return first.intValue() >= second.intValue() ? first : second;
  }
}
