package dev.glomers.spec;

import dev.glomers.support.error.UserError;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user's own node, as {@code --bin}, {@code --go} or {@code --cargo} names it.
 *
 * @param binary the binary of a Cargo project that {@code --bin} selects, or null
 * @param arguments the node's command-line arguments
 */
public record UserProgram(Path path, Kind kind, @Nullable String binary, List<String> arguments) {
  private static final Set<String> CLASS_PATH_OPTIONS =
      Set.of("-cp", "-classpath", "--class-path", "--module-path");

  /** What the path of a program names. */
  public enum Kind {
    /** An executable, a WebAssembly module, a jar, or the main file of a Java or Kotlin program. */
    FILE("--bin"),
    GO("--go"),
    CARGO("--cargo");

    private final String option;

    Kind(String option) {
      this.option = option;
    }

    /** Returns the option that names a program of this kind. */
    public String option() {
      return option;
    }
  }

  /**
   * Returns the program that the options name, or null if none of them is given. Beside {@code
   * --cargo}, the option {@code --bin} selects a binary, as it does for Cargo.
   *
   * @throws UserError if the options name several programs
   */
  public static @Nullable UserProgram ofOptions(
      @Nullable Path goPackage,
      @Nullable Path cargoProject,
      @Nullable Path bin,
      List<String> arguments) {
    List<String> copy = List.copyOf(arguments);
    if (goPackage != null) {
      UserError.throwUnless(
          cargoProject == null && bin == null,
          "--go and %s both select the node to test; give only one of them"
              .formatted(cargoProject == null ? "--bin" : "--cargo"));
      return new UserProgram(goPackage, Kind.GO, null, copy);
    }
    if (cargoProject != null) {
      return new UserProgram(cargoProject, Kind.CARGO, bin == null ? null : bin.toString(), copy);
    }
    return bin == null ? null : new UserProgram(bin, Kind.FILE, null, copy);
  }

  /** Returns the option that takes the path of this program. */
  public String option() {
    return kind.option;
  }

  /** Returns whether this program has to be built before it can run. */
  public boolean isSource() {
    return kind != Kind.FILE;
  }

  /** Returns the words by which the user knows this program, with its arguments. */
  public String name() {
    // A path such as "." is no name with which a sentence could begin.
    boolean isPathAName = binary == null && !path.toString().matches("[./]*");
    List<String> words = new ArrayList<>(List.of(isPathAName ? path.toString() : shortName()));
    arguments.forEach(word -> words.add(word.replaceFirst("^/.*/", "")));
    return String.join(" ", words);
  }

  /** Returns the name of the binary, or else that of the file or directory without its parents. */
  public String shortName() {
    return binary != null
        ? binary
        : String.valueOf(path.toAbsolutePath().normalize().getFileName());
  }

  /**
   * Returns a copy in which each argument that names a file in a directory is an absolute path. A
   * node starts in a temporary directory, where {@code python3 node.py} would not find its script.
   * The same holds for the entries of a JVM's class path. The arguments of a Go or Rust program
   * stay, because they may be named like its binaries.
   */
  public UserProgram withFileArgumentsIn(Path directory) {
    List<String> resolved = new ArrayList<>();
    String previous = "";
    for (String argument : arguments) {
      Path file = directory.resolve(argument).toAbsolutePath().normalize();
      if (isSource()) {
        resolved.add(argument);
      } else if (CLASS_PATH_OPTIONS.contains(previous)) {
        resolved.add(
            Stream.of(argument.split(File.pathSeparator))
                .map(entry -> directory.resolve(entry).toAbsolutePath().normalize().toString())
                .collect(Collectors.joining(File.pathSeparator)));
      } else {
        resolved.add(Files.isRegularFile(file) ? file.toString() : argument);
      }
      previous = argument;
    }
    return withArguments(resolved);
  }

  public UserProgram withArguments(List<String> newArguments) {
    return new UserProgram(path, kind, binary, newArguments);
  }
}
