package dev.glomers.support.installation;

import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directories in which this program is installed.
 *
 * @param home the directory with the launcher scripts: a build's {@code target/}, or an unpacked
 *     release package
 * @param config the directory with the configuration files of the project's parts. It need not
 *     exist, because the class path can define parts too.
 */
public record Installation(Path home, Path config) {
  /**
   * The system property in which the launcher script passes its own directory. The script may run a
   * copy of the jar that is stored elsewhere.
   */
  public static final String HOME_PROPERTY = "dev.glomers.home";

  /** Locates the installation from which the running code was started. */
  public static Installation find() {
    Path home = findHome();
    // The build puts a copy of config/ here, so that target/ also works outside its project.
    Path copyOfConfig = home.resolve("quarkus-app/config");
    for (Path directory = home; directory != null; directory = directory.getParent()) {
      Path config = directory.resolve("config");
      boolean isProjectRoot = Files.exists(directory.resolve("pom.xml"));
      // A project may define all of its parts on the class path, and have no config/.
      boolean hasNoConfig = directory.equals(home.getParent()) && !Files.isDirectory(copyOfConfig);
      if (Files.isRegularFile(config.resolve("application.properties"))
          || (isProjectRoot && (Files.isDirectory(config) || hasNoConfig))) {
        return new Installation(home, config);
      }
    }
    return new Installation(home, copyOfConfig);
  }

  private static Path findHome() {
    String launcherDirectory = System.getProperty(HOME_PROPERTY);
    if (launcherDirectory != null) {
      return Path.of(launcherDirectory);
    }
    Path code = codeLocation();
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

  /** Returns the jar, the executable or the directory from which this class was loaded. */
  static Path codeLocation() {
    URL location = Installation.class.getProtectionDomain().getCodeSource().getLocation();
    // The class loader of Quarkus's continuous testing records no location.
    return location == null
        ? Path.of("target/classes").toAbsolutePath()
        : Path.of(URI.create(location.toString()));
  }

  /** Returns the directory that contains {@link #config}: the root of the project or package. */
  public Path project() {
    return config.resolveSibling("");
  }

  /** Says where a page of the manual is. The Docker image has no copy of the manual. */
  public String locate(String page) {
    Path file = project().resolve(page);
    return Files.exists(file) ? file.toString() : page + " in the source of Glomers";
  }

  /** Returns the build's directory of compiled classes and resources, which a package lacks. */
  public Path classes() {
    return home.resolve("classes");
  }

  /** Returns the directory with one launcher script for each part. */
  public Path launchers() {
    return home.resolve("nodes");
  }

  /** Returns the launcher script of the command {@code glomers}. */
  public Path launcher() {
    return home.resolve("glomers");
  }
}
