package dev.glomers.part;

import io.quarkus.runtime.configuration.ConfigurationException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds the configuration files in Quarkus's standard locations, and gives them Quarkus's
 * priorities. In ascending order, the locations are:
 *
 * <ol>
 *   <li>{@code META-INF/microprofile-config.properties} on the class path;
 *   <li>{@code application.properties} on the class path;
 *   <li>{@code config/application.properties} in the project, then in the user's directory of
 *       parts, then in the working directory;
 *   <li>{@code .env} in the project, then in the working directory.
 * </ol>
 *
 * <p>Beside each <em>shared</em> properties file there may be a file for each profile, such as
 * {@code application-3d-broadcast.properties}, which overrides the shared file.
 *
 * <p>This class takes the place of Quarkus's own search for two reasons. Quarkus knows only the
 * working directory, but Maelstrom does not start nodes in the project. And Quarkus's search opens
 * the application's jar as a file system, which adds about 15 % to the start of a node.
 */
final class ConfigFiles {
  /** The name of the file whose settings apply to all profiles. */
  static final String SHARED_FILE = "application.properties";

  /** The lowest ordinal of a file that belongs to the working directory and not to the project. */
  static final int WORKING_DIRECTORY_ORDINAL = 280;

  private static final String APPLICATION = "application";
  private static final String MICROPROFILE = "META-INF/microprofile-config";
  private static final String SUFFIX = ".properties";
  private static final String ENV_FILE = ".env";

  private static final int MICROPROFILE_ORDINAL = 100;
  private static final int CLASS_PATH_ORDINAL = 250;
  private static final int PROJECT_ORDINAL = 260;
  private static final int ENV_FILE_ORDINAL = 295;

  /**
   * The difference in priority between consecutive files. The gap leaves an ordinal just below each
   * file for the translations of that file's {@linkplain LegacyProperties deprecated properties}.
   */
  private static final int STEP = 2;

  private final Installation installation;
  private final @Nullable Path userDirectory;

  /** The working directory, or null if it is the project or if its files are to be ignored. */
  private final @Nullable Path workingDirectory;

  private final ClassLoader classLoader;
  private final List<ConfigSource> sharedSources = new ArrayList<>();

  /** Reads the shared files. The files of profiles are read on demand. */
  ConfigFiles(
      Installation installation,
      @Nullable Path userDirectory,
      @Nullable Path workingDirectory,
      ClassLoader classLoader) {
    this.installation = installation;
    this.userDirectory = userDirectory;
    this.workingDirectory = workingDirectory;
    this.classLoader = classLoader;

    addResources(sharedSources, MICROPROFILE + SUFFIX, MICROPROFILE_ORDINAL);
    addResources(sharedSources, SHARED_FILE, CLASS_PATH_ORDINAL);
    addFile(sharedSources, installation.config().resolve(SHARED_FILE), PROJECT_ORDINAL);
    if (userDirectory != null) {
      addFile(sharedSources, userDirectory.resolve(SHARED_FILE), PROJECT_ORDINAL + STEP);
    }
    addEnvFile(installation.project(), ENV_FILE_ORDINAL - STEP);
    if (workingDirectory != null) {
      addFile(sharedSources, configIn(workingDirectory, SHARED_FILE), WORKING_DIRECTORY_ORDINAL);
      addEnvFile(workingDirectory, ENV_FILE_ORDINAL);
    }
  }

  /** Returns the name of a profile's own file, such as {@code application-1-echo.properties}. */
  static String fileName(String profile) {
    return APPLICATION + "-" + profile + SUFFIX;
  }

  /** Returns the files that apply to all profiles. */
  List<ConfigSource> sharedSources() {
    return Collections.unmodifiableList(sharedSources);
  }

  /** Returns the names of the variables that the {@code .env} files set. */
  List<String> envFileVariables() {
    List<String> variables = new ArrayList<>();
    for (ConfigSource source : sharedSources) {
      if (source.getName().endsWith(ENV_FILE)) {
        variables.addAll(source.getPropertyNames());
      }
    }
    return variables;
  }

  /** Reads the files of some profiles, of which each overrides those before it in the list. */
  List<ConfigSource> readProfiles(List<String> profiles) {
    List<ConfigSource> sources = new ArrayList<>();
    for (int rank = 1; rank <= profiles.size(); rank++) {
      String profile = profiles.get(rank - 1);
      String name = fileName(profile);
      int offset = rank * STEP;
      addResources(sources, MICROPROFILE + "-" + profile + SUFFIX, MICROPROFILE_ORDINAL + offset);
      addResources(sources, name, CLASS_PATH_ORDINAL + offset);
      addFile(sources, projectFileOf(profile), PROJECT_ORDINAL + STEP + offset);
      if (workingDirectory != null) {
        addFile(sources, configIn(workingDirectory, name), WORKING_DIRECTORY_ORDINAL + offset);
      }
    }
    return sources;
  }

  /**
   * Returns the path of a profile's file in the project, whether or not that file exists. A file in
   * the user's directory of parts replaces the project's file of the same name.
   */
  Path projectFileOf(String profile) {
    String name = fileName(profile);
    return userDirectory != null && Files.exists(userDirectory.resolve(name))
        ? userDirectory.resolve(name)
        : installation.config().resolve(name);
  }

  /** Returns the profiles that have a file of their own, or a {@code %profile.} key. */
  Set<String> profileNames() {
    Set<String> names = new TreeSet<>(profilesWithFileIn(installation.config()));
    if (userDirectory != null) {
      names.addAll(profilesWithFileIn(userDirectory));
    }
    if (workingDirectory != null) {
      names.addAll(profilesWithFileIn(workingDirectory.resolve("config")));
    }
    // The class path cannot be listed. Its files are in the build's output directory, and the
    // build makes a launcher for each of them.
    names.addAll(profilesWithFileIn(installation.classes()));
    names.addAll(fileNamesIn(installation.launchers()));
    for (ConfigSource source : sharedSources) {
      for (String key : source.getPropertyNames()) {
        if (key.startsWith("%") && key.contains(".")) {
          names.addAll(List.of(key.substring(1, key.indexOf('.')).split(",")));
        }
      }
    }
    return names;
  }

  /** Returns the profiles for which a directory has a file. The directory need not exist. */
  static List<String> profilesWithFileIn(Path directory) {
    String prefix = APPLICATION + "-";
    return fileNamesIn(directory).stream()
        .filter(name -> name.startsWith(prefix) && name.endsWith(SUFFIX))
        .map(name -> name.substring(prefix.length(), name.length() - SUFFIX.length()))
        .toList();
  }

  /** Returns the configuration files that exist in a working directory, for any profile. */
  static List<Path> filesIn(Path directory) {
    List<Path> files = new ArrayList<>();
    files.add(directory.resolve(ENV_FILE));
    files.add(configIn(directory, SHARED_FILE));
    for (String profile : profilesWithFileIn(directory.resolve("config"))) {
      files.add(configIn(directory, fileName(profile)));
    }
    files.removeIf(file -> !Files.isRegularFile(file));
    return files;
  }

  private static List<String> fileNamesIn(Path directory) {
    if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path configIn(Path directory, String fileName) {
    return directory.resolve("config").resolve(fileName);
  }

  private static void addFile(List<ConfigSource> sources, Path file, int ordinal) {
    if (Files.exists(file)) {
      sources.add(ConfigFile.read(file, ordinal));
    }
  }

  private void addResources(List<ConfigSource> sources, String name, int ordinal) {
    try {
      for (URL resource : Collections.list(classLoader.getResources(name))) {
        sources.add(ConfigFile.read(resource, name, ordinal));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addEnvFile(Path directory, int ordinal) {
    Path file = directory.resolve(ENV_FILE);
    // Python's virtual environments are often directories of this name.
    if (Files.isRegularFile(file)) {
      try {
        sharedSources.add(ConfigFile.readEnv(file, ordinal));
      } catch (UncheckedIOException | ConfigurationException e) {
        // Many tools keep a file of this name, each in a syntax of its own.
        Notices.printOnce("ignored " + file + ", which is unreadable: " + e.getMessage());
      }
    }
  }
}
