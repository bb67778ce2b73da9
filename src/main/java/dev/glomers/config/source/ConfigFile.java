package dev.glomers.config.source;

import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Secrets;
import dev.glomers.support.text.TextFiles;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.common.MapBackedConfigSource;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * One configuration file, which {@link TextFiles} decodes. Text in the wrong encoding causes a
 * {@link UserError}, unless it is a comment.
 *
 * @param name the name by which messages refer to the file
 * @param text the content, in the syntax of a properties file
 */
public record ConfigFile(String name, String text) {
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
  public ConfigSource toSource(int ordinal) {
    if (!isEnvFile()) {
      return new MapBackedConfigSource(name, parse(), ordinal) {};
    }
    Map<String, String> lines = parse();
    Secrets.addEnvFile(lines);
    return new EnvConfigSource(lines, ordinal) {
      @Override
      public String getName() {
        return name();
      }
    };
  }

  /** Returns the number of the last line that sets a property, or 0 if no line does. */
  public int lineOf(String property) {
    List<String> keys =
        text.lines()
            .map(line -> Secrets.toVariableName(line.strip().split("[=:\\s]", 2)[0]))
            .toList();
    return keys.lastIndexOf(Secrets.toVariableName(property)) + 1;
  }

  /** Returns the values by their keys. */
  Map<String, String> parse() {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          name
              + ": a backslash followed by u starts a Unicode escape; write two backslashes instead");
    }
    requireDecoded(properties);
    Map<String, String> values = new HashMap<>();
    for (String key : properties.stringPropertyNames()) {
      values.put(key, properties.getProperty(key).strip());
    }
    return values;
  }

  /**
   * Refuses a line whose setting the decoding has destroyed. The message names the line by its
   * number, because the text may be a secret.
   */
  private void requireDecoded(Properties properties) {
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      // If UTF-8 is appended to a file in UTF-16, it decodes as one long key without any ASCII.
      boolean isMeaningless = properties.containsKey(line) && line.matches("\\P{ASCII}+");
      if (isMeaningless || (isMalformed(line) && isMalformed(withoutComment(line)))) {
        throw new UserError(
            "%s: line %d is in the wrong encoding; save the file as UTF-8".formatted(name, i + 1));
      }
    }
  }

  private String withoutComment(String line) {
    // Without (?s), a dot would not match U+0085, which ends no line of a properties file.
    return line.replaceFirst(isEnvFile() ? "(?s)(^|\\h)#.*" : "(?s)^\\h*[#!].*", "");
  }

  /** The replacement character U+FFFD stands for malformed bytes. */
  private static boolean isMalformed(String line) {
    return line.contains("\ufffd") || line.contains("\0");
  }
}
