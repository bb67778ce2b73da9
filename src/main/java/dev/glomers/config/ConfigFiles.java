package dev.glomers.config;

import dev.glomers.support.installation.Installation;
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
 * Finds the configuration files in Quarkus's standard locations, in the project and in the working
 * directory. In ascending order of priority, the locations are:
 *
 * <ol>
 *   <li>{@code META-INF/microprofile-config.properties} on the class path;
 *   <li>{@code application.properties} on the class path;
 *   <li>{@code config/application.properties} in the project, then in the user's directory of
 *       parts;
 *   <li>{@code config/application.properties} in the working directory;
 *   <li>{@code .env} in the project, then in the working directory.
 * </ol>
 *
 * <p>Beside each <em>shared</em> properties file there may be a file for each profile, such as
 * {@code application-3d-broadcast.properties}. It overrides the shared files of its own entry in
 * this list, but not those of later entries.
 *
 * <p>This class takes the place of Quarkus's own search for two reasons. Quarkus knows only the
 * working directory, but Maelstrom does not start nodes in the project. And Quarkus's search opens
 * the application's jar as a file system, which adds about 15 % to the start of a node.
 */
public final class ConfigFiles {
  /** The name of the file whose settings apply to all profiles. */
  static final String SHARED_FILE = "application.properties";

  /** The name of the file with environment variables. */
  static final String ENV_FILE = ".env";

  /** The lowest ordinal of a file that belongs to the working directory and not to the project. */
  public static final int WORKING_DIRECTORY_ORDINAL = 280;

  private static final String APPLICATION = "application";
  private static final String MICROPROFILE = "META-INF/microprofile-config";
  private static final String SUFFIX = ".properties";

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

  /** The files that apply from the working directory, if that directory is not the project. */
  private final List<Path> workingFiles;

  private final ClassLoader classLoader;
  private final List<ConfigSource> sharedSources = new ArrayList<>();

  /** Reads the shared files. The files of profiles are read on demand. */
  public ConfigFiles(
      Installation installation,
      @Nullable Path userDirectory,
      List<Path> workingFiles,
      ClassLoader classLoader) {
    this.installation = installation;
    this.userDirectory = userDirectory;
    this.workingFiles = workingFiles;
    this.classLoader = classLoader;

    addResources(sharedSources, MICROPROFILE + SUFFIX, MICROPROFILE_ORDINAL);
    addResources(sharedSources, SHARED_FILE, CLASS_PATH_ORDINAL);
    addFile(sharedSources, installation.config().resolve(SHARED_FILE), PROJECT_ORDINAL);
    if (userDirectory != null) {
      addFile(sharedSources, userDirectory.resolve(SHARED_FILE), PROJECT_ORDINAL + STEP);
    }
    Path envFile = installation.project().resolve(ENV_FILE);
    // Python's virtual environments are often directories of this name.
    if (Files.isRegularFile(envFile)) {
      addUnlessUnreadable(sharedSources, envFile, ENV_FILE_ORDINAL - STEP);
    }
    addWorkingFile(sharedSources, SHARED_FILE, WORKING_DIRECTORY_ORDINAL);
    addWorkingFile(sharedSources, ENV_FILE, ENV_FILE_ORDINAL);
  }

  /** Returns the name of a profile's own file, such as {@code application-1-echo.properties}. */
  public static String fileName(String profile) {
    return APPLICATION + "-" + profile + SUFFIX;
  }

  /** Returns the files that apply to all profiles. */
  public List<ConfigSource> sharedSources() {
    return Collections.unmodifiableList(sharedSources);
  }

  /** Returns the names of the variables that the {@code .env} files set. */
  public List<String> envFileVariables() {
    List<String> variables = new ArrayList<>();
    for (ConfigSource source : sharedSources) {
      if (source.getName().endsWith(ENV_FILE)) {
        variables.addAll(source.getPropertyNames());
      }
    }
    return variables;
  }

  /** Reads the files of some profiles, of which each overrides those before it in the list. */
  public List<ConfigSource> readProfiles(List<String> profiles) {
    List<ConfigSource> sources = new ArrayList<>();
    for (int rank = 1; rank <= profiles.size(); rank++) {
      String profile = profiles.get(rank - 1);
      String name = fileName(profile);
      int offset = rank * STEP;
      addResources(sources, MICROPROFILE + "-" + profile + SUFFIX, MICROPROFILE_ORDINAL + offset);
      addResources(sources, name, CLASS_PATH_ORDINAL + offset);
      addFile(sources, projectFileOf(profile), PROJECT_ORDINAL + STEP + offset);
      addWorkingFile(sources, name, WORKING_DIRECTORY_ORDINAL + offset);
    }
    return sources;
  }

  /**
   * Returns the path of a profile's file in the project, whether or not that file exists. A file in
   * the user's directory of parts replaces the project's file of the same name.
   */
  public Path projectFileOf(String profile) {
    String name = fileName(profile);
    return userDirectory != null && Files.exists(userDirectory.resolve(name))
        ? userDirectory.resolve(name)
        : installation.config().resolve(name);
  }

  /** Returns the profiles that have a file of their own, or a {@code %profile.} key. */
  public Set<String> profileNames() {
    Set<String> names = new TreeSet<>(profilesWithFileIn(installation.config()));
    if (userDirectory != null) {
      names.addAll(profilesWithFileIn(userDirectory));
    }
    names.addAll(
        profilesOf(workingFiles.stream().map(file -> file.getFileName().toString()).toList()));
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
  public static List<String> profilesWithFileIn(Path directory) {
    return profilesOf(fileNamesIn(directory));
  }

  private static List<String> profilesOf(List<String> fileNames) {
    String prefix = APPLICATION + "-";
    return fileNames.stream()
        .filter(name -> name.startsWith(prefix) && name.endsWith(SUFFIX))
        .map(name -> name.substring(prefix.length(), name.length() - SUFFIX.length()))
        .toList();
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

  private void addWorkingFile(List<ConfigSource> sources, String name, int ordinal) {
    for (Path file : workingFiles) {
      if (file.endsWith(name)) {
        addUnlessUnreadable(sources, file, ordinal);
      }
    }
  }

  /** Adds a file that may belong to another program, and may have that program's syntax. */
  private static void addUnlessUnreadable(List<ConfigSource> sources, Path file, int ordinal) {
    try {
      sources.add(
          file.endsWith(ENV_FILE)
              ? ConfigFile.readEnv(file, ordinal)
              : ConfigFile.read(file, ordinal));
    } catch (UncheckedIOException | ConfigurationException e) {
      Notices.printOnce("ignored an unreadable file: " + e.getMessage());
    }
  }
}
