package dev.glomers.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.glomers.spec.UserProgram.Kind;
import dev.glomers.support.error.UserError;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The WebAssembly module that the nodes of a {@link SavedFailure} ran. The field names are a
 * published format.
 *
 * @param path the absolute path of the module, or of the source from which it was built
 * @param relativePath the same path as seen from the saved failure's directory, if that is known
 * @param go whether the path was given to {@code --go}
 * @param cargo whether the path was given to {@code --cargo}
 * @param binary the binary of that Cargo project, if {@code --bin} has selected one
 * @param arguments the module's command-line arguments
 * @param sha256 the hash of the module, in hexadecimal
 */
@RegisterForReflection
public record SavedModule(
    String path,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
        @Nullable String relativePath,
    boolean go,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean cargo,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
        @Nullable String binary,
    List<String> arguments,
    String sha256) {
  /** Describes a program whose module has this hash. */
  public static SavedModule of(UserProgram program, String sha256) {
    String path = program.path().toAbsolutePath().normalize().toString();
    return new SavedModule(
        path,
        /* relativePath= */ null,
        program.kind() == Kind.GO,
        program.kind() == Kind.CARGO,
        program.binary(),
        program.arguments(),
        sha256);
  }

  /** Returns a copy that can be found from a directory, even if both have been copied or moved. */
  SavedModule savedIn(Path directory) {
    String relative = directory.relativize(Path.of(path)).toString();
    return new SavedModule(path, "./" + relative, go, cargo, binary, arguments, sha256);
  }

  /** Prefers the program beside a saved failure, which differs in a copy of the project. */
  SavedModule readFrom(Path directory) {
    if (relativePath == null) {
      return this;
    }
    Path beside = directory.resolve(relativePath).normalize();
    return isProgram(beside)
        ? new SavedModule(beside.toString(), relativePath, go, cargo, binary, arguments, sha256)
        : this;
  }

  private boolean isProgram(Path candidate) {
    String[] names = candidate.toFile().list();
    if (names == null) {
      return Files.isRegularFile(candidate);
    }
    return Stream.of(names)
        .anyMatch(name -> cargo ? name.equals("Cargo.toml") : go && name.endsWith(".go"));
  }

  /**
   * Returns the program from which this module was read or built.
   *
   * @throws UserError if the program does not exist on this machine
   */
  UserProgram toProgram() {
    Kind otherKind = go ? Kind.GO : Kind.FILE;
    UserProgram program =
        new UserProgram(Path.of(path), cargo ? Kind.CARGO : otherKind, binary, arguments);
    UserError.throwUnless(
        !path.isEmpty() && Files.exists(program.path()),
        "--replay: the failure was found with %s, which does not exist here; name the node with %s"
            .formatted(path, program.option()));
    return program;
  }
}
