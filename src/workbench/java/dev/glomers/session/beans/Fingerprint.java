package dev.glomers.session.beans;

import dev.glomers.config.source.FileNames;
import dev.glomers.part.PartSources;
import dev.glomers.support.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The content of all files that a build or a run of a project's nodes reads, at one point in time.
 * A build or a pass is current only if the fingerprint from before that build equals today's.
 *
 * @param hashes the hash of each file, by its path relative to the project's root
 */
public record Fingerprint(SortedMap<Path, String> hashes) {
  /** The parent POM copies the same paths into each full build. */
  private static final List<String> BUILD_INPUTS = List.of(Pom.NAME, "src/main", "config");

  /** Reads the inputs of a build below a project's root, or below a copy of that root. */
  static Fingerprint ofBuild(Path root) throws IOException {
    return take(root, List.of());
  }

  /**
   * Reads the inputs of a run: those of the build, the root's {@code .env}, and the configuration
   * files of the working directory and of {@code --parts}. A {@code .env} file is no input of the
   * build, because the build copies its inputs and the file may hold secrets.
   */
  public static Fingerprint ofRun(Path root) throws IOException {
    List<Path> inputs = new ArrayList<>(List.of(root.resolve(".env"), Path.of(".env")));
    inputs.addAll(FileNames.filesIn(Path.of("config")));
    Optional.ofNullable(PartSources.userDirectory())
        .map(FileNames::filesIn)
        .ifPresent(inputs::addAll);
    // Python's virtual environment is often a directory named .env.
    inputs.removeIf(Files::isDirectory);
    return take(root, inputs);
  }

  private static Fingerprint take(Path root, List<Path> furtherInputs) throws IOException {
    SortedMap<Path, String> hashes = new TreeMap<>();
    Stream<Path> inputsOfBuild = BUILD_INPUTS.stream().map(root::resolve);
    for (Path input : Stream.concat(inputsOfBuild, furtherInputs.stream()).toList()) {
      for (Path file : BeanProject.listFiles(input.toAbsolutePath())) {
        try {
          hashes.put(root.relativize(file), Sha256.of(Files.readAllBytes(file)));
        } catch (NoSuchFileException replacedByEditor) {
          // The next fingerprint has the new file.
        }
      }
    }
    return new Fingerprint(hashes);
  }

  /** Returns a file that differs from another fingerprint, or that only one of the two has. */
  public Optional<Path> findDifference(Fingerprint other) {
    return Stream.concat(hashes.keySet().stream(), other.hashes.keySet().stream())
        .filter(file -> !Objects.equals(hashes.get(file), other.hashes.get(file)))
        .findFirst();
  }
}
