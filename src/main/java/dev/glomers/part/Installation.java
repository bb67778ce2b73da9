package dev.glomers.part;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directories in which this program is installed.
 *
 * @param home the directory with the launcher scripts: a build's {@code target/}, or an unpacked
 *     release package
 * @param config the directory with the configuration files of the built-in parts
 */
record Installation(Path home, Path config) {
  /** The name of the configuration file whose settings apply to all parts. */
  static final String SHARED_FILE = "application.properties";

  /** Locates the installation from which the running code was started. */
  static Installation find() {
    Path home = findHome();
    Path config = findConfigInAncestors(home);
    if (config == null) {
      // The build puts a copy of config/ here, so that target/ also works outside its project.
      config = home.resolve("quarkus-app/config");
    }
    if (!Files.isDirectory(config)) {
      throw new UncheckedIOException(
          new FileNotFoundException(
              "there is no config/" + SHARED_FILE + " in " + home + " or its parent directories"));
    }
    return new Installation(home, config);
  }

  private static Path findHome() {
    // The launcher script passes its own directory, because it may run a copy of the jar that is
    // stored elsewhere.
    String launcherDirectory = System.getProperty("dev.glomers.home");
    if (launcherDirectory != null) {
      return Path.of(launcherDirectory);
    }
    String codeUrl =
        Installation.class.getProtectionDomain().getCodeSource().getLocation().toString();
    Path code = Path.of(URI.create(codeUrl));
    Path codeParent = code.resolveSibling("");
    if (codeParent.endsWith("quarkus-app")) {
      // The user ran java -jar target/quarkus-app/quarkus-run.jar.
      return code.resolve("../..").normalize();
    }
    // The program runs in a test or under quarkus:dev. In this project the code is then the
    // directory target/classes. In a user's separate project it is a jar in the Maven repository,
    // whose location is no help, so the working directory is taken to be the project's root.
    return Files.isDirectory(code) ? codeParent : Path.of("target").toAbsolutePath();
  }

  /**
   * Returns the nearest {@code config/} in {@code start} or its ancestors that contains the shared
   * configuration file or lies beside a {@code pom.xml}. Returns null if there is no such
   * directory.
   */
  private static @Nullable Path findConfigInAncestors(Path start) {
    for (Path directory = start; directory != null; directory = directory.getParent()) {
      Path config = directory.resolve("config");
      if (Files.isRegularFile(config.resolve(SHARED_FILE))
          || (Files.isDirectory(config) && Files.exists(directory.resolve("pom.xml")))) {
        return config;
      }
    }
    return null;
  }

  /**
   * Writes a shell script that runs {@code glomers} with these arguments, followed by the script's
   * own arguments. The script is a temporary file that is deleted when this process exits.
   */
  Path createLauncherScript(String... arguments) {
    String command =
        Stream.concat(Stream.of(home.resolve("glomers").toString()), Stream.of(arguments))
            .map(Installation::quoteForShell)
            .collect(Collectors.joining(" "));
    try {
      Path script = Files.createTempFile("glomers-node-", ".sh");
      script.toFile().deleteOnExit();
      Files.writeString(script, "#!/bin/sh\nexec " + command + " \"$@\"\n");
      return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String quoteForShell(String argument) {
    return "'" + argument.replace("'", "'\\''") + "'";
  }
}
