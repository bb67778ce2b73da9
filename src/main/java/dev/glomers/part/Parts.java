package dev.glomers.part;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.ConfigFiles;
import dev.glomers.config.EnvironmentVariables;
import dev.glomers.config.Profiles;
import dev.glomers.config.PropertyNames;
import dev.glomers.config.RequiredProperties;
import dev.glomers.config.WorkingDirectory;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.installation.Installation;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.common.MapBackedConfigSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of all {@linkplain Part parts}. A part is a Quarkus configuration profile that
 * selects a challenge or a workload, usually in the file {@code
 * config/application-<part>.properties}. A user may supply a second directory with further parts; a
 * file there replaces the project's file of the same name.
 *
 * <pre>{@code
 * Part part = Parts.find().get("3d-broadcast");
 * OfficialTest test = part.tests().get(0);
 * }</pre>
 */
public final class Parts {
  /** The command-line option that names the directory with the user's parts. */
  public static final String DIRECTORY_OPTION = "--parts";

  /**
   * The environment variable that names the user's directory if {@link #DIRECTORY_OPTION} is not
   * given.
   */
  public static final String DIRECTORY_VARIABLE = "GLOMERS_PARTS";

  private static final String LOCATIONS = "quarkus.config.locations";

  /** The priority of the list of active profiles, above even that of a {@code @TestProfile}. */
  private static final int PROFILES_ORDINAL = Integer.MAX_VALUE - 1;

  /**
   * The directory with the user's parts for this process, or null if there is none. The field is
   * static because the directory is needed before Quarkus creates any command object.
   */
  private static volatile @Nullable Path processUserDirectory;

  /** The sources that the main method has selected, until Quarkus has read them. */
  private static final AtomicReference<@Nullable List<ConfigSource>> NEXT_START =
      new AtomicReference<>();

  private final Installation installation;
  private final @Nullable Path userDirectory;

  private final boolean readsWorkingDirectory;
  private final ConfigFiles files;
  private final Profiles profiles;

  public Parts(
      Installation installation,
      @Nullable Path userDirectory,
      Path workingDirectory,
      ClassLoader classPath) {
    this.installation = installation;
    this.userDirectory = userDirectory;
    List<Path> workingFiles =
        WorkingDirectory.configFiles(workingDirectory, installation, userDirectory);
    readsWorkingDirectory = !workingFiles.isEmpty();
    files = new ConfigFiles(installation, userDirectory, workingFiles, classPath);
    profiles = new Profiles(files);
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
    if (directory != null && ConfigFiles.profilesWithFileIn(directory).isEmpty()) {
      throw new IllegalArgumentException(
          "%s: %s must be a directory that contains a file named %s"
              .formatted(
                  optionValue == null ? DIRECTORY_VARIABLE : DIRECTORY_OPTION,
                  directory,
                  ConfigFiles.fileName("<part>")));
    }
    processUserDirectory = directory;
  }

  /** Returns the catalog of the project's parts and of the user's parts, if any. */
  public static Parts find() {
    return new Parts(
        Installation.find(),
        processUserDirectory,
        Path.of("").toAbsolutePath(),
        ApplicationClasses.loader());
  }

  /** Returns the full names of all parts, in alphabetical order. */
  public List<String> names() {
    return files.profileNames().stream().filter(profiles::isPart).toList();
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
    return files.profileNames().stream()
        .filter(
            name ->
                name.equals(nameOrNumber)
                    || (name.matches("\\d.*") && name.startsWith(nameOrNumber + "-")))
        .filter(profiles::isPart)
        .findFirst();
  }

  /** Returns the first part in the list {@code quarkus.profile}, or empty if the list has none. */
  public Optional<String> requestedByProfile() {
    return profiles.activatedBy(requestedProfiles()).stream().filter(profiles::isPart).findFirst();
  }

  /** Returns whether {@code glomers.challenge} selects a challenge even if no part is active. */
  public boolean hasChallengeWithoutPart() {
    return profiles.hasChallengeWithoutProfile();
  }

  /**
   * Returns all parts for the argument {@code all}, and otherwise the part with this full name or
   * number. The list is empty if there is no such part.
   */
  public List<Part> matching(String name) {
    return name.equals("all")
        ? names().stream().map(this::get).toList()
        : resolveName(name).map(this::get).stream().toList();
  }

  /**
   * Reads the part with this full name, such as {@code 3d-broadcast}, or this number.
   *
   * @throws IllegalArgumentException if there is no such part
   */
  public Part get(String name) {
    String fullName =
        resolveName(name).orElseThrow(() -> new IllegalArgumentException("unknown part: " + name));
    return new Part(fullName, sourcesOf(fullName));
  }

  /**
   * Returns an ad hoc part for testing a workload that the user named directly. The part has no
   * file of its own, so its test has Maelstrom's default options and no performance limits.
   */
  public Part ofWorkload(String workload) {
    List<ConfigSource> sources = sourcesOf(null);
    Map<String, String> properties = Map.of(PartConfig.PREFIX + ".workload", workload);
    sources.add(new MapBackedConfigSource("the option --workload", properties, 1) {});
    return new Part(workload, sources);
  }

  /**
   * Returns a new list of the configuration sources of a part, or of a process that runs no part if
   * the argument is null. Both real and simulated nodes get their sources from this method.
   */
  public List<ConfigSource> sourcesOf(@Nullable String part) {
    List<String> selected = new ArrayList<>(requestedProfiles());
    if (!selected.isEmpty() && !selected.contains(part)) {
      // A part that is named on the command line replaces one that quarkus.profile names.
      selected.removeIf(profiles::isPartByItself);
    }
    if (part != null && !selected.contains(part)) {
      // The part overrides prod, dev or test, and any further profile overrides the part.
      boolean beginsWithLaunchMode =
          !selected.isEmpty() && Profiles.OF_LAUNCH_MODES.contains(selected.get(0));
      selected.add(beginsWithLaunchMode ? 1 : 0, part);
    }
    List<String> active = profiles.activatedBy(selected);

    List<ConfigSource> sources = new ArrayList<>(files.sharedSources());
    sources.addAll(files.readProfiles(active));
    Map<String, String> selection =
        Map.of(
            LaunchMode.current().getProfileKey(),
            String.join(",", active),
            RequiredProperties.PART_FILE,
            part == null ? "" : files.projectFileOf(part).toString());
    sources.add(new MapBackedConfigSource("the selected part", selection, PROFILES_ORDINAL) {});
    return sources;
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

  /**
   * Returns an executable that runs one node of the part, for Maelstrom's option {@code --bin}. The
   * node has the configuration that the part has in this process. Its launcher is the one from the
   * build if the environment variables, which the node inherits, are enough to ensure that.
   * Otherwise this method writes a temporary script.
   */
  public Path findOrCreateLauncher(String partName) {
    List<String> arguments = new ArrayList<>(List.of("node", partName));
    if (userDirectory != null) {
      arguments.addAll(List.of(DIRECTORY_OPTION, userDirectory.toString()));
    }
    for (String name : new TreeSet<>(System.getProperties().stringPropertyNames())) {
      if (CommandLineProperties.get().containsKey(name) || configuresNode(name)) {
        arguments.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    // The files in quarkus.config.locations may have relative paths.
    boolean needsWorkingDirectory =
        readsWorkingDirectory || get(partName).configuration().isPropertyPresent(LOCATIONS);

    Path prebuilt = installation.launchers().resolve(partName);
    if (arguments.size() == 2 && !needsWorkingDirectory && Files.exists(prebuilt)) {
      return prebuilt;
    }
    return installation.createLauncherScript(
        needsWorkingDirectory ? Path.of("").toAbsolutePath() : null, arguments);
  }

  /** Selects among the system properties that were given to {@code java}, or that the JVM set. */
  private static boolean configuresNode(String property) {
    return property.matches("(%|glomers\\.|quarkus\\.(profile|config\\.|log\\.)).*")
        || PropertyNames.all().contains(property);
  }

  /**
   * Makes Quarkus read the configuration of a part, for a process that runs a node of that part.
   * Must be called before Quarkus starts.
   */
  public void configureQuarkusForNode(String partName) {
    configureQuarkus(partName);
  }

  /**
   * Makes Quarkus read the configuration that all parts share, for a process that runs no part's
   * node. Must be called before Quarkus starts.
   */
  public void configureQuarkusForCommand() {
    configureQuarkus(null);
  }

  private void configureQuarkus(@Nullable String partName) {
    EnvironmentVariables.check(System.getenv().keySet(), System.err);
    EnvironmentVariables.check(files.envFileVariables(), System.err);
    if (Installation.isPackaged()) {
      // ConfigFiles reads .env, so Quarkus must not find that file in the directory user.dir.
      // Relative paths are not affected, because the JDK has already cached the original value.
      System.setProperty("user.dir", installation.launchers().toString());
    }
    NEXT_START.set(sourcesOf(partName));
  }

  /** Returns the sources with which Quarkus is to start now. */
  public static List<ConfigSource> takeSourcesOfStartingProcess() {
    List<ConfigSource> sources = NEXT_START.getAndSet(null);
    if (sources != null) {
      return sources;
    }
    // The main method does not run in a @QuarkusTest, so only the profile can select a part.
    Parts parts = find();
    return parts.sourcesOf(parts.requestedByProfile().orElse(null));
  }
}
