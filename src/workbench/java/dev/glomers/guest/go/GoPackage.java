package dev.glomers.guest.go;

import dev.glomers.guest.source.CompilableSource;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The main package that {@code --go} names.
 *
 * @param path the package's directory, or its only file
 */
public record GoPackage(Path path) implements CompilableSource {
  /** Throws a {@link UserError} unless the path exists and may be Go source. */
  public GoPackage {
    UserError.throwUnless(Files.exists(path), path + " does not exist");
    UserError.throwUnless(
        mayBeAt(path), path + " is not Go source: name the directory of your main package");
    UserError.throwUnless(
        !Files.isDirectory(path) || hasGoFile(path),
        ("%s has no Go files: name the directory of your main package, or start a project"
                + " with glomers init go")
            .formatted(path));
  }

  private static boolean hasGoFile(Path directory) {
    String[] names = directory.toFile().list((parent, name) -> name.endsWith(".go"));
    return names != null && names.length > 0;
  }

  /** Returns whether a path is a directory or a Go file, which {@code go build} may accept. */
  public static boolean mayBeAt(Path path) {
    return Files.isDirectory(path) || path.toString().endsWith(".go");
  }

  @Override
  public String buildCommand() {
    return "go build";
  }

  @Override
  public WasmModule buildModule() throws IOException {
    byte[] bytes = GoCompiler.build(path);
    GoSourceTree sources = GoSourceTree.of(path);
    return WasmModule.of(path.toString(), bytes, binary -> GoModule.prepare(binary, sources));
  }

  @Override
  public Path buildExecutable(CleanupScope scope) throws IOException {
    Path executable = scope.newDirectory().resolve("glomers-node");
    GoCompiler.buildExecutable(path, executable);
    return executable;
  }
}
