package dev.glomers.config;

import dev.glomers.support.text.TextFiles;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.common.MapBackedConfigSource;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Reads one configuration file, in any encoding that {@link TextFiles} detects. The {@code ordinal}
 * of a source is its priority: the source with the highest ordinal supplies a property's value.
 */
public final class ConfigFile {
  /** The property that selects the solution that a node runs. */
  public static final String CHALLENGE = "glomers.challenge";

  /** The value of {@link #CHALLENGE} that selects no solution. */
  public static final String NO_CHALLENGE = "none";

  private ConfigFile() {}

  /** Reads a properties file from the file system. */
  public static ConfigSource read(Path file, int ordinal) {
    return propertiesSource(readText(file), file.toString(), ordinal);
  }

  /** Reads a properties file from the class path, where it has the given name. */
  public static ConfigSource read(URL resource, String name, int ordinal) {
    try (Reader text = TextFiles.open(resource.openStream())) {
      return propertiesSource(readAll(text), name + " on the class path", ordinal);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a {@code .env} file, whose keys are the names of environment variables. */
  static ConfigSource readEnv(Path file, int ordinal) {
    String text = ShellAssignments.toProperties(readText(file));
    IgnoredLines.inEnvFile(text, file.toString()).forEach(Notices::printOnce);
    return new EnvConfigSource(parse(text, file.toString()), ordinal) {
      @Override
      public String getName() {
        return file.toString();
      }
    };
  }

  private static ConfigSource propertiesSource(String text, String fileName, int ordinal) {
    IgnoredLines.inPropertiesFile(text, fileName).forEach(Notices::printOnce);
    return new MapBackedConfigSource(fileName, parse(text, fileName), ordinal) {};
  }

  private static String readText(Path file) {
    try (Reader text = TextFiles.open(file)) {
      return readAll(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String readAll(Reader reader) throws IOException {
    StringWriter text = new StringWriter();
    reader.transferTo(text);
    return text.toString();
  }

  private static Map<String, String> parse(String text, String fileName) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          fileName
              + ": a backslash followed by u starts a Unicode escape; write two backslashes"
              + " instead");
    }
    Map<String, String> values = new HashMap<>();
    for (String name : properties.stringPropertyNames()) {
      values.put(name, properties.getProperty(name).strip());
    }
    // Shared files from earlier releases contain this line as a placeholder. It must not hide a
    // part's challenge that is set in a source with a lower priority.
    values.remove(CHALLENGE, NO_CHALLENGE);
    return values;
  }
}
