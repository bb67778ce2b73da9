package dev.glomers.config.source;

import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.TextFiles;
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
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds the configuration files on the class path, in the project, in the user's directory of parts
 * and in the working directory. {@link Ordinals} lists the locations. A <em>shared</em> file
 * applies to all profiles. Beside a shared properties file there may be a file for each profile,
 * such as {@code application-3d-broadcast.properties}.
 *
 * <p>This class takes the place of Quarkus's own search for two reasons. Quarkus knows only the
 * working directory, but Maelstrom does not start nodes in the project. And Quarkus's search opens
 * the application's jar as a file system, which adds about 15 % to the start of a node.
 */
public final class ConfigFiles {
  private static final String MICROPROFILE = "META-INF/microprofile-config";

  private final Installation installation;
  private final @Nullable Path userDirectory;

  /** The files that apply from the working directory, if that directory is not the project. */
  private final List<Path> workingFiles;

  private final ClassLoader classPath;
  private final Misspellings misspellings;
  private final List<ConfigSource> shared = new ArrayList<>();

  /**
   * Reads the shared files. The files of profiles are read on demand.
   *
   * @param misspellings checks each file that is read
   */
  public ConfigFiles(
      Installation installation,
      @Nullable Path userDirectory,
      Path workingDirectory,
      ClassLoader classPath,
      Misspellings misspellings) {
    this.installation = installation;
    this.userDirectory = userDirectory;
    workingFiles =
        WorkingDirectory.configFiles(workingDirectory, installation, userDirectory).stream()
            .filter(file -> acceptIfReadable(file, /* isOfProject= */ false))
            .toList();
    this.classPath = classPath;
    this.misspellings = misspellings;

    addResources(shared, MICROPROFILE + FileNames.SUFFIX, Ordinals.MICROPROFILE);
    addResources(shared, FileNames.SHARED, Ordinals.CLASS_PATH);
    addFile(shared, installation.config().resolve(FileNames.SHARED), Ordinals.PROJECT);
    if (userDirectory != null) {
      addFile(shared, userDirectory.resolve(FileNames.SHARED), Ordinals.USER_DIRECTORY);
    }
    Path envFile = installation.project().resolve(FileNames.ENV);
    // Python's virtual environments are often directories of this name.
    if (Files.isRegularFile(envFile) && acceptIfReadable(envFile, /* isOfProject= */ true)) {
      addFile(shared, envFile, Ordinals.PROJECT_ENV_FILE);
    }
    addWorkingFile(shared, FileNames.SHARED, Ordinals.WORKING_DIRECTORY);
    addWorkingFile(shared, FileNames.ENV, Ordinals.WORKING_ENV_FILE);
  }

  /** Returns whether any file applies from a working directory other than the project. */
  public boolean readsWorkingDirectory() {
    return !workingFiles.isEmpty();
  }

  /** Returns the files that apply to all profiles. */
  public List<ConfigSource> sharedSources() {
    return Collections.unmodifiableList(shared);
  }

  /**
   * Names the working directory's files, so that a forgotten file never changes a run silently.
   * Then checks the names of the variables in the environment and in the {@code .env} files, and
   * the keys of the {@code -D} options.
   *
   * @throws IllegalArgumentException if a variable looks like a misspelling of a property
   */
  public void announceAndCheck(Set<String> optionKeys) {
    if (readsWorkingDirectory()) {
      Notice.printOnce(
          "also reading %s from the working directory; glomers config <part> shows the effect"
              .formatted(WorkingDirectory.describe(workingFiles)));
    }
    misspellings.checkOptions(optionKeys).forEach(Notice::printOnce);
    List<String> variables = new ArrayList<>(System.getenv().keySet());
    for (ConfigSource source : shared) {
      if (source.getName().endsWith(FileNames.ENV)) {
        variables.addAll(source.getPropertyNames());
      }
    }
    misspellings.checkVariables(variables).forEach(Notice::printOnce);
  }

  /** Returns a new list of the shared files, and of the profiles' files and {@link Tuning}. */
  public List<ConfigSource> sourcesOf(List<String> profiles) {
    List<ConfigSource> sources = new ArrayList<>(shared);
    sources.addAll(readProfiles(profiles));
    for (String profile : profiles) {
      Path inEffect = projectFileOf(profile);
      Tuning.apply(
          sources, profile, inEffect, installation.config().resolve(FileNames.of(profile)));
    }
    return sources;
  }

  /** Reads the files of some profiles, of which each overrides those before it in the list. */
  public List<ConfigSource> readProfiles(List<String> profiles) {
    List<ConfigSource> sources = new ArrayList<>();
    for (int rank = 1; rank <= profiles.size(); rank++) {
      String profile = profiles.get(rank - 1);
      String name = FileNames.of(profile);
      String microProfileName = MICROPROFILE + "-" + profile + FileNames.SUFFIX;
      addResources(sources, microProfileName, Ordinals.ofProfile(Ordinals.MICROPROFILE, rank));
      addResources(sources, name, Ordinals.ofProfile(Ordinals.CLASS_PATH, rank));
      addFile(sources, projectFileOf(profile), Ordinals.ofProfile(Ordinals.USER_DIRECTORY, rank));
      addWorkingFile(sources, name, Ordinals.ofProfile(Ordinals.WORKING_DIRECTORY, rank));
    }
    return sources;
  }

  /**
   * Returns the path of a profile's file in the project, whether or not that file exists. A file in
   * the user's directory of parts replaces the project's file of the same name.
   */
  public Path projectFileOf(String profile) {
    String name = FileNames.of(profile);
    return userDirectory != null && Files.exists(userDirectory.resolve(name))
        ? userDirectory.resolve(name)
        : installation.config().resolve(name);
  }

  /** Returns the profiles that have a file of their own. */
  Set<String> profilesWithFile() {
    Set<String> names = new TreeSet<>(FileNames.profilesIn(installation.config()));
    if (userDirectory != null) {
      names.addAll(FileNames.profilesIn(userDirectory));
    }
    names.addAll(
        FileNames.profilesOf(
            workingFiles.stream().map(file -> file.getFileName().toString()).toList()));
    // The class path cannot be listed. Its files are in the source and in the build's output, and
    // the build makes a launcher for each of them.
    names.addAll(FileNames.profilesIn(installation.classes()));
    names.addAll(FileNames.profilesIn(installation.project().resolve("src/main/resources")));
    names.addAll(FileNames.list(installation.launchers()));
    return names;
  }

  private void addFile(List<ConfigSource> sources, Path file, int ordinal) {
    if (Files.exists(file)) {
      sources.add(checkAndParse(ConfigFile.read(file), ordinal));
    }
  }

  private void addResources(List<ConfigSource> sources, String name, int ordinal) {
    try {
      for (URL resource : Collections.list(classPath.getResources(name))) {
        sources.add(checkAndParse(ConfigFile.read(resource, name), ordinal));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addWorkingFile(List<ConfigSource> sources, String name, int ordinal) {
    for (Path file : workingFiles) {
      if (file.endsWith(name)) {
        addFile(sources, file, ordinal);
      }
    }
  }

  /**
   * Returns false, with a notice, for an unreadable file that may belong to another program. Such a
   * file may have another syntax, be in Latin-1, or even be encrypted.
   *
   * @throws UserError if a file in the wrong encoding is the project's, or mentions Glomers
   */
  private static boolean acceptIfReadable(Path file, boolean isOfProject) {
    try {
      ConfigFile.read(file).parse();
      return true;
    } catch (UncheckedIOException | ConfigurationException | UserError e) {
      if (e instanceof UserError && (isOfProject || TextFiles.mentionsGlomers(file))) {
        throw e;
      }
      Notice.printOnce("ignored an unreadable file: " + e.getMessage());
      return false;
    }
  }

  private ConfigSource checkAndParse(ConfigFile file, int ordinal) {
    misspellings.checkLines(file).forEach(Notice::printOnce);
    return file.toSource(ordinal);
  }
}
