package dev.glomers.config.source;

import static java.util.Objects.requireNonNull;

import dev.glomers.support.error.UserError;
import dev.glomers.support.text.TextFiles;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.ConfigValueConfigSource;
import io.smallrye.config.MapBackedConfigValueConfigSource;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * One configuration file, which {@link TextFiles} decodes. Its values know their lines. Text in the
 * wrong encoding causes a {@link UserError}, unless it is a comment.
 *
 * @param name the name by which messages refer to the file
 * @param text the content, in the syntax of a properties file
 */
public record ConfigFile(String name, String text) {
  /**
   * A line that is neither blank nor a comment, together with the lines that continue it.
   *
   * @param number the number of the first of these lines, starting at 1
   */
  record Line(int number, String text) {}

  /** Reads a properties file or a {@code .env} file from the file system. */
  public static ConfigFile read(Path file) {
    try {
      String text = TextFiles.read(file);
      return new ConfigFile(
          file.toString(),
          file.endsWith(FileNames.ENV) ? EnvFile.toProperties(file.toString(), text) : text);
    } catch (CharConversionException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a properties file from the class path, where it has the given name. */
  static ConfigFile read(URL resource, String name) throws IOException {
    String location = name + " on the class path";
    try {
      return new ConfigFile(location, TextFiles.read(resource, location));
    } catch (CharConversionException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    }
  }

  boolean isEnvFile() {
    return name.endsWith(FileNames.ENV);
  }

  /** Parses the file into a source with one of the {@link Ordinals}. */
  public ConfigValueConfigSource toSource(int ordinal) {
    Map<String, ConfigValue> values = new HashMap<>();
    for (ConfigValue value : parse()) {
      values.put(value.getName(), value);
    }
    try {
      ConfigValueConfigSource source =
          new MapBackedConfigValueConfigSource(name, values, ordinal) {};
      return isEnvFile() ? new EnvFile.Source(source, ordinal) : source;
    } catch (NumberFormatException e) {
      ConfigValue line = values.getOrDefault("config_ordinal", values.get("CONFIG_ORDINAL"));
      throw new UserError(
          ValueLines.locationOf(requireNonNull(line)) + ": config_ordinal must be an integer");
    }
  }

  /** Splits the text as {@link Properties#load} does. */
  List<Line> lines() {
    List<Line> result = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int index = 0; index < lines.size(); index++) {
      String content = lines.get(index).stripLeading();
      if (!content.isEmpty() && !content.startsWith("#") && !content.startsWith("!")) {
        int first = index;
        while (continues(lines.get(index)) && index + 1 < lines.size()) {
          index++;
        }
        result.add(new Line(first + 1, String.join("\n", lines.subList(first, index + 1))));
      }
    }
    return result;
  }

  /** Two backslashes stand for one backslash in the value, and do not continue the line. */
  static boolean continues(String line) {
    return line.endsWith("\\") && line.replace("\\\\", "").endsWith("\\");
  }

  /** Returns the values with their line numbers, including those that a later line overrides. */
  public List<ConfigValue> parse() {
    List<ConfigValue> values = new ArrayList<>();
    for (Line line : lines()) {
      Properties properties = load(line);
      requireDecoded(line);
      for (String key : properties.stringPropertyNames()) {
        String value = properties.getProperty(key).strip();
        values.add(
            ConfigValue.builder()
                .withName(key)
                .withValue(value)
                .withRawValue(value)
                .withConfigSourceName(name)
                .withLineNumber(line.number())
                .build());
      }
    }
    return values;
  }

  private Properties load(Line line) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(line.text()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "%s: line %d: a backslash followed by u starts a Unicode escape; write two backslashes instead"
              .formatted(name, line.number()));
    }
    return properties;
  }

  /**
   * Refuses a line whose setting the decoding has destroyed. The message names the line by its
   * number, because the text may be a secret.
   */
  private void requireDecoded(Line line) {
    String text = line.text();
    // If UTF-8 is appended to a file in UTF-16, it decodes as one long key without any ASCII.
    boolean isMeaningless = text.charAt(0) > Byte.MAX_VALUE && text.matches("\\P{ASCII}+");
    if (isMeaningless || (isMalformed(text) && isMalformed(withoutComment(text)))) {
      throw new UserError(
          "%s: line %d is in the wrong encoding; save the file as UTF-8"
              .formatted(name, line.number()));
    }
  }

  private String withoutComment(String line) {
    return isEnvFile() ? line.replaceAll("(?md)(^|\\h)#[^\\n]*", "") : line;
  }

  /** The replacement character U+FFFD stands for malformed bytes. */
  private static boolean isMalformed(String line) {
    return line.contains("\ufffd") || line.contains("\0");
  }
}
