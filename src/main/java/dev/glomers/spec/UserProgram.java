package dev.glomers.spec;

import dev.glomers.support.error.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The user's own node, as {@code --bin} or {@code --go} names it.
 *
 * @param path an executable, a WebAssembly module, or a Go package
 * @param isGoPackage whether the path was given to {@code --go}, rather than to {@code --bin}
 * @param arguments the node's command-line arguments
 */
public record UserProgram(Path path, boolean isGoPackage, List<String> arguments) {
  /**
   * Returns the program that the two options name, or null if neither option is given.
   *
   * @throws UserError if both options are given
   */
  public static @Nullable UserProgram ofOptions(
      @Nullable Path goPackage, @Nullable Path bin, List<String> arguments) {
    UserError.throwUnless(
        goPackage == null || bin == null,
        "--go and --bin both select the node to test; give only one of them");
    Path path = goPackage == null ? bin : goPackage;
    return path == null ? null : new UserProgram(path, goPackage != null, List.copyOf(arguments));
  }

  /** Returns the option that selects this program: {@code --go} or {@code --bin}. */
  public String option() {
    return isGoPackage ? "--go" : "--bin";
  }

  /** Returns the name of the file or directory, without its parents. */
  public String shortName() {
    return String.valueOf(path.toAbsolutePath().normalize().getFileName());
  }

  /** Returns whether the path is a directory or a Go file, which {@code go build} may accept. */
  public boolean isSource() {
    return Files.isDirectory(path) || path.toString().endsWith(".go");
  }

  /** Throws a {@link UserError} unless the path exists and may be Go source. */
  public void requireGoSource() {
    UserError.throwUnless(Files.exists(path), "--go: " + path + " does not exist");
    UserError.throwUnless(
        isSource(), "--go: " + path + " is not Go source: name the directory of your main package");
  }
}
