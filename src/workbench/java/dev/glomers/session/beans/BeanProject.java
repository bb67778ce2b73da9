package dev.glomers.session.beans;

import dev.glomers.session.project.ProjectFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

  /**
   * Returns the files at or below a path in alphabetical order. Below that path, it leaves out
   * hidden files and backups, such as those of editors and the {@code ._Echo.java} of macOS.
   */
  static List<Path> listFiles(Path top) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isRegularFile(top)) {
      files.add(top);
    }
    String[] names = Objects.requireNonNullElse(top.toFile().list(), new String[0]);
    for (String name : new TreeSet<>(List.of(names))) {
      if (!name.matches("[.#].*|.*~")) {
        files.addAll(listFiles(top.resolve(name)));
      }
    }
    return files;
  }
}
