package dev.glomers.session.nodes;

import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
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
    byte[] bytes = Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path);
    UserError.throwUnless(
        WasmModule.isModule(bytes),
        "--bin: %s is not a WebAssembly module for WASI preview 1. --go and --cargo build one from source, and glomers test runs any other program"
            .formatted(path));
    return bytes;
  }
}
