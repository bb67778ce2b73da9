package dev.glomers.session.beans;

import dev.glomers.session.project.ProjectFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A user's Maven project whose challenges are beans. Its POM has Glomers' parent POM as its parent.
 *
 * @param root the directory of the POM, as an absolute path
 */
public record BeanProject(Path root) {
  /**
   * Returns the project that contains a directory. A nearer {@code glomers.properties} takes
   * precedence, because it names the programs to run.
   */
  public static Optional<BeanProject> find(Path directory) {
    for (Path root : ProjectFile.possibleRoots(directory)) {
      if (ProjectFile.existsIn(root)) {
        return Optional.empty();
      } else if (Pom.isOfBeanProject(root.resolve(Pom.NAME))) {
        return Optional.of(new BeanProject(root));
      }
    }
    return Optional.empty();
  }

  public Path pom() {
    return root.resolve(Pom.NAME);
  }

  public Path javaSources() {
    return root.resolve("src/main/java");
  }

  Path resources() {
    return root.resolve("src/main/resources");
  }

  /** Returns the files at or below a path, as far as {@link #listNames} lists them. */
  static List<Path> listFiles(Path top) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isRegularFile(top)) {
      files.add(top);
    }
    for (String name : listNames(top.toFile())) {
      files.addAll(listFiles(top.resolve(name)));
    }
    return files;
  }

  /**
   * Returns the names in a directory in alphabetical order, or none for any other path. It leaves
   * out hidden files and backups, such as those of editors and the {@code ._Echo.java} of macOS.
   */
  static Set<String> listNames(File directory) {
    String[] all = Objects.requireNonNullElse(directory.list(), new String[0]);
    Set<String> names = new TreeSet<>(List.of(all));
    names.removeIf(name -> name.startsWith(".") || name.startsWith("#") || name.endsWith("~"));
    return names;
  }
}
