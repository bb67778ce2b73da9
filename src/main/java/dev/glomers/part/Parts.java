package dev.glomers.part;

import io.smallrye.config.PropertiesConfigSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of all {@linkplain Part parts}. Each file {@code application-<part>.properties} in
 * the installation's {@code config/} defines a built-in part. A user may supply a second directory
 * with further parts; a user's part replaces the built-in part of the same name.
 *
 * <pre>{@code
 * Part part = Parts.find().get("3d-broadcast");
 * OfficialTest test = part.tests().get(0);
 * }</pre>
 */
public final class Parts {
  private static final String FILE_PREFIX = "application-";
  private static final String FILE_SUFFIX = ".properties";

  /** The command-line option that names the directory with the user's parts. */
  public static final String DIRECTORY_OPTION = "--parts";

  /**
   * The environment variable that names the user's directory if {@link #DIRECTORY_OPTION} is not
   * given.
   */
  public static final String DIRECTORY_VARIABLE = "GLOMERS_PARTS";

  /**
   * The directory with the user's parts for this process, or null if there is none. The field is
   * static because the directory is needed before Quarkus creates any command object.
   */
  private static volatile @Nullable Path processUserDirectory;

  private final Installation installation;
  private final @Nullable Path userDirectory;

  Parts(Installation installation, @Nullable Path userDirectory) {
    this.installation = installation;
    this.userDirectory = userDirectory;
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
    if (directory != null && (!Files.isDirectory(directory) || namesIn(directory).isEmpty())) {
      throw new IllegalArgumentException(
          "%s: %s must be a directory that contains a file named %s<part>%s"
              .formatted(
                  optionValue == null ? DIRECTORY_VARIABLE : DIRECTORY_OPTION,
                  directory,
                  FILE_PREFIX,
                  FILE_SUFFIX));
    }
    processUserDirectory = directory;
  }

  /** Returns the catalog of this installation's built-in parts and of the user's parts, if any. */
  public static Parts find() {
    return new Parts(Installation.find(), processUserDirectory);
  }

  /** Returns the full names of all parts, in alphabetical order. */
  public List<String> names() {
    return directories().stream()
        .flatMap(directory -> namesIn(directory).stream())
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> namesIn(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.startsWith(FILE_PREFIX) && file.endsWith(FILE_SUFFIX))
          .map(file -> file.substring(FILE_PREFIX.length(), file.length() - FILE_SUFFIX.length()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the full name of a part, given either that full name ({@code 3d-broadcast}) or the
   * part's number ({@code 3d}). Returns empty if there is no such part.
   */
  public Optional<String> resolveName(String nameOrNumber) {
    // The launchers of nodes pass full names. Trying that case first spares a node's startup the
    // listing of the directories.
    if (Files.isRegularFile(fileOf(nameOrNumber))) {
      return Optional.of(nameOrNumber);
    }
    return names().stream()
        .filter(name -> name.matches("\\d.*") && name.startsWith(nameOrNumber + "-"))
        .findFirst();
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

  /** Reads the part with this full name, such as {@code 3d-broadcast}. */
  public Part get(String name) {
    List<Path> files = sharedFiles();
    files.add(fileOf(name));
    return new Part(name, Part.readSources(files));
  }

  /**
   * Returns an ad hoc part for testing a workload that the user named directly. The part has no
   * file of its own, so its test has Maelstrom's default options and no performance limits.
   */
  public Part ofWorkload(String workload) {
    Map<String, String> properties = Map.of(PartConfig.PREFIX + ".workload", workload);
    List<ConfigSource> sources = Part.readSources(sharedFiles());
    sources.add(new PropertiesConfigSource(properties, workload, 0));
    return new Part(workload, sources);
  }

  /**
   * Returns an executable that runs one node of the part, for Maelstrom's option {@code --bin}. If
   * the build made no launcher for the part, or the user supplied a directory of parts, this method
   * writes a temporary script.
   */
  public Path findOrCreateLauncher(String partName) {
    if (userDirectory != null) {
      return installation.createLauncherScript(
          "node", DIRECTORY_OPTION, userDirectory.toString(), partName);
    }
    Path prebuilt = installation.home().resolve("nodes").resolve(partName);
    return Files.exists(prebuilt) ? prebuilt : installation.createLauncherScript("node", partName);
  }

  /**
   * Makes Quarkus read the shared configuration files and the part's own file, for a process that
   * runs a node of that part. Must be called before Quarkus starts.
   */
  public void configureQuarkusForNode(String partName) {
    configureQuarkus(get(partName).sources());
  }

  /**
   * Makes Quarkus read only the shared configuration files, for a process that runs a command other
   * than {@code node}. Must be called before Quarkus starts.
   */
  public void configureQuarkusForCommand() {
    configureQuarkus(Part.readSources(sharedFiles()));
  }

  private void configureQuarkus(List<ConfigSource> sources) {
    EnvironmentVariables.check(System.getenv().keySet(), System.err);
    // Quarkus reads .env and config/ from the directory in user.dir, but the working directory may
    // belong to an unrelated project. Changing the property does not affect relative paths, because
    // the JDK has already cached the original value.
    System.setProperty("user.dir", installation.config().toString());
    PartConfigCustomizer.setSources(sources);
  }

  /** Returns the directories that contain parts: the built-in one, then the user's, if any. */
  private List<Path> directories() {
    return userDirectory == null
        ? List.of(installation.config())
        : List.of(installation.config(), userDirectory);
  }

  /** Returns a new list of the existing files whose settings apply to all parts. */
  private List<Path> sharedFiles() {
    List<Path> files = new ArrayList<>();
    for (Path directory : directories()) {
      Path file = directory.resolve(Installation.SHARED_FILE);
      if (Files.exists(file)) {
        files.add(file);
      }
    }
    return files;
  }

  /**
   * Returns the user's file for a part if it exists, and otherwise the path of the built-in file.
   */
  private Path fileOf(String partName) {
    String fileName = FILE_PREFIX + partName + FILE_SUFFIX;
    if (userDirectory != null && Files.exists(userDirectory.resolve(fileName))) {
      return userDirectory.resolve(fileName);
    }
    return installation.config().resolve(fileName);
  }
}
