package dev.glomers.part;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.required.RequiredProperties;
import dev.glomers.config.source.ConfigFiles;
import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.Misspellings;
import dev.glomers.config.source.Ordinals;
import dev.glomers.config.source.Profiles;
import dev.glomers.support.error.InvalidSettingException;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.Installation;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.common.MapBackedConfigSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds a part by its name, and lists the configuration sources of its nodes. A part is a Quarkus
 * configuration profile that selects a challenge or a workload, usually in the file {@code
 * config/application-<part>.properties}. A user may supply a second directory with further parts; a
 * file there replaces the project's file of the same name.
 */
public final class PartSources {
  /** The command-line option that names the directory with the user's parts. */
  public static final String DIRECTORY_OPTION = "--parts";

  /**
   * The environment variable that names the user's directory if {@link #DIRECTORY_OPTION} is not
   * given.
   */
  public static final String DIRECTORY_VARIABLE = "GLOMERS_PARTS";

  /**
   * The directory with the user's parts for this process, or null if there is none. The field is
   * static because the directory is needed before Quarkus creates any object.
   */
  private static volatile @Nullable Path processUserDirectory;

  private final Installation installation;
  private final ConfigFiles files;
  private final Profiles profiles;
  private final PartProfiles partProfiles;

  PartSources(
      Installation installation,
      @Nullable Path userDirectory,
      Path workingDirectory,
      ClassLoader classPath) {
    this.installation = installation;
    Misspellings misspellings = new Misspellings(PartProperties::names);
    files = new ConfigFiles(installation, userDirectory, workingDirectory, classPath, misspellings);
    profiles = new Profiles(files);
    partProfiles = new PartProfiles(files, profiles);
  }

  /**
   * Sets the directory with the user's parts for all later calls of {@link #find}.
   *
   * @param optionValue the value of {@link #DIRECTORY_OPTION}, or null to use the variable {@link
   *     #DIRECTORY_VARIABLE}; if the resulting value is empty, only the built-in parts exist
   * @throws IllegalArgumentException if the directory does not exist or contains no part
   */
  public static void setUserDirectory(@Nullable String optionValue) {
    String value =
        optionValue == null ? System.getenv().getOrDefault(DIRECTORY_VARIABLE, "") : optionValue;
    Path directory = value.isEmpty() ? null : Path.of(value).toAbsolutePath();
    if (directory != null && FileNames.profilesIn(directory).isEmpty()) {
      throw new InvalidSettingException(
          "%s: %s must be a directory that contains a file named %s"
              .formatted(
                  optionValue == null ? DIRECTORY_VARIABLE : DIRECTORY_OPTION,
                  directory,
                  FileNames.of("<part>")));
    }
    processUserDirectory = directory;
  }

  /** Returns the directory with the user's parts for this process, or null if there is none. */
  public static @Nullable Path userDirectory() {
    return processUserDirectory;
  }

  /** Returns the sources of the project's parts and of the user's parts, if any. */
  public static PartSources find() {
    Installation installation = ApplicationClasses.installation();
    Path directory = Path.of("").toAbsolutePath();
    return new PartSources(
        installation, processUserDirectory, directory, ApplicationClasses.loader());
  }

  /** Returns the sources without the user's parts, and without the working directory's files. */
  static PartSources ofProject() {
    Installation installation = ApplicationClasses.installation();
    return new PartSources(installation, null, installation.project(), ApplicationClasses.loader());
  }

  /** Returns the files that define and configure the parts. */
  public ConfigFiles files() {
    return files;
  }

  /** Returns the full names of all parts, in alphabetical order. */
  public List<String> names() {
    return profiles.names().stream().filter(partProfiles::isPart).toList();
  }

  /**
   * Returns the full name of a part, given either that full name ({@code 3d-broadcast}) or the
   * part's number ({@code 3d}). Returns empty if there is no such part.
   */
  public Optional<String> resolveName(String nameOrNumber) {
    // The launchers of nodes pass full names. Trying that case first spares a node's startup the
    // search for all profiles.
    if (Files.isRegularFile(files.projectFileOf(nameOrNumber))) {
      return Optional.of(nameOrNumber);
    }
    return profiles.names().stream()
        .filter(
            name ->
                name.equals(nameOrNumber)
                    || (name.matches("\\d.*") && name.startsWith(nameOrNumber + "-")))
        .filter(partProfiles::isPart)
        .findFirst()
        .or(() -> resolveOfficialName(nameOrNumber));
  }

  /** A separate project can run its challenges in an official test that it has not named. */
  private static Optional<String> resolveOfficialName(String nameOrNumber) {
    return StartMode.current().hasProject()
        ? CourseParts.resolveName(nameOrNumber)
        : Optional.empty();
  }

  /** Returns the message for a name that is no part. The message lists the parts. */
  public String describeUnknown(String name) {
    List<String> names = names();
    return names.isEmpty()
        ? "unknown part: %s; there are no parts in %s".formatted(name, installation.config())
        : "unknown part: %s; the parts are %s; --parts adds your own"
            .formatted(name, String.join(" ", names));
  }

  /**
   * Returns a new list of the configuration sources of a part, or of a process that runs no part if
   * the argument is null. Both real and simulated nodes get their sources from this method.
   *
   * @throws IllegalArgumentException if a variable looks like a misspelling of a property
   */
  public List<ConfigSource> sourcesOf(@Nullable String part) {
    files.announceAndCheck(CommandLineProperties.get().keySet());
    List<String> active = partProfiles.activeFor(part, requestedProfiles());
    List<ConfigSource> sources = files.sourcesOf(active);
    findOfficialTestToInherit(active, sources).ifPresent(sources::add);
    Map<String, String> selection =
        Map.of(
            LaunchMode.current().getProfileKey(),
            String.join(",", active),
            RequiredProperties.FILE_TO_EDIT,
            part == null ? "" : fileToEdit(part),
            // JvmSettings changes the system property, but ${user.dir} must keep its usual meaning.
            "user.dir",
            Path.of("").toAbsolutePath().toString());
    sources.add(
        new MapBackedConfigSource("the selected part", selection, Ordinals.ACTIVE_PROFILES) {});
    return sources;
  }

  private String fileToEdit(String part) {
    Path ownFile = files.projectFileOf(part);
    return Files.exists(ownFile) ? ownFile.toString() : FileNames.SHARED;
  }

  /**
   * Rejects a profile that was meant for an official part, such as {@code 5c} or {@code 5c-kafak},
   * and that could otherwise have no effect or no test.
   *
   * @throws InvalidSettingException with the part's name
   */
  void rejectMisnamedProfiles() {
    for (String profile : profiles.names()) {
      Optional<String> intended = CourseParts.resolveName(profile.split("-", -1)[0]);
      if (intended.isPresent()
          && !intended.get().equals(profile)
          && (!profile.contains("-") || partProfiles.isPart(profile))
          && !hasWorkload(profile)) {
        throw new InvalidSettingException(
            "the profile %s is no part; did you mean %%%s?".formatted(profile, intended.get()));
      }
    }
  }

  private boolean hasWorkload(String profile) {
    return PartProperties.configurationOf(sourcesOf(profile))
        .readUnvalidated(PartConfig.WORKLOAD)
        .isPresent();
  }

  /** A profile that has the name of an official part gets that test, unless it has its own. */
  private Optional<ConfigSource> findOfficialTestToInherit(
      List<String> active, List<ConfigSource> sources) {
    for (ConfigSource source : sources) {
      if (source.getValue(PartConfig.WORKLOAD) != null) {
        return Optional.empty();
      }
    }
    if (active.stream().anyMatch(profile -> profiles.hasKey(profile, PartConfig.WORKLOAD))) {
      return Optional.empty();
    }
    return active.stream()
        .filter(CourseParts.NAMES::contains)
        .reduce((lower, higher) -> higher)
        .map(CourseParts::testOf);
  }

  /**
   * Returns the profiles in {@code quarkus.profile}, with each part's number replaced by its name.
   */
  public List<String> requestedProfiles() {
    List<String> requested = new ArrayList<>();
    for (String profile : profiles.requested()) {
      requested.add(resolveName(profile).orElse(profile));
    }
    return requested;
  }

  /** Returns the first part in the list {@code quarkus.profile}, or empty if the list has none. */
  public Optional<String> requestedByProfile() {
    return partProfiles.activatedBy(requestedProfiles()).stream()
        .filter(partProfiles::isPart)
        .findFirst();
  }

  /** Returns whether {@code glomers.challenge} selects a challenge even if no part is active. */
  public boolean hasChallengeWithoutPart() {
    String challenge = profiles.sharedValue(Solution.CHALLENGE_PROPERTY);
    return challenge != null && !challenge.isEmpty() && !challenge.equals(Solution.NO_CHALLENGE);
  }
}
