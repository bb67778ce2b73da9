package dev.glomers.session.nodes;

import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.go.GoPackage;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.rust.CargoProject;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the WebAssembly module that {@code --bin} names, or builds one from source. */
final class ModuleLoader {
  private ModuleLoader() {}

  /**
   * Returns the module of a program.
   *
   * @throws UserError if the path is neither a module nor source; the message says what to pass
   */
  static WasmModule load(UserProgram program) throws IOException {
    if (program.isSource()) {
      return ProgramBuilder.buildModule(program);
    }
    return WasmModule.of(
        program.path().toString(),
        read(program.path()),
        binary ->
            GoModule.isGo(binary)
                ? GoModule.prepare(binary, GoSourceTree.UNKNOWN)
                : RustModule.prepare(binary, Path.of("")));
  }

  private static byte[] read(Path path) throws IOException {
    UserError.throwUnless(Files.exists(path), "--bin: " + path + " does not exist");
    UserError.throwUnless(
        !GoPackage.mayBeAt(path) && !CargoProject.isAt(path),
        "--bin: %s is not a module; did you mean %s %s?"
            .formatted(
                path,
                CargoProject.isAt(path) ? "--cargo" : "--go",
                ShellWords.quote(path.toString())));
    byte[] bytes = Files.readAllBytes(path);
    if (WasmModule.isModule(bytes)) {
      return bytes;
    }
    String problem =
        GoExecutable.isGoExecutable(path)
            ? "is a native executable; pass the directory of its source to --go instead"
            : "is not a WebAssembly module for WASI preview 1; --cargo builds one from Rust, and"
                + " glomers test runs any other program";
    throw new UserError("--bin: " + path + " " + problem);
  }
}
