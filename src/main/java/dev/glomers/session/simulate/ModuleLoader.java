package dev.glomers.session.simulate;

import dev.glomers.guest.go.GoCompiler;
import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.output.terminal.Progress;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the WebAssembly module that {@code --bin} names, or builds that of {@code --go}. */
final class ModuleLoader {
  private ModuleLoader() {}

  /**
   * Returns the module of a program.
   *
   * @throws UserError if the path is neither a module nor Go source; the message says what to pass
   */
  static WasmModule load(UserProgram program) throws IOException {
    Path path = program.path();
    byte[] bytes = program.isGoPackage() ? build(program) : read(program);
    GoSourceTree sources = program.isGoPackage() ? GoSourceTree.of(path) : GoSourceTree.UNKNOWN;
    return WasmModule.of(
        path.toString(),
        bytes,
        binary -> GoModule.isGo(binary) ? GoModule.prepare(binary, sources) : new RustModule());
  }

  private static byte[] build(UserProgram program) throws IOException {
    program.requireGoSource();
    try (Progress progress = Progress.start(program.shortName())) {
      progress.show("go build");
      return GoCompiler.build(program.path(), System.err::println);
    }
  }

  private static byte[] read(UserProgram program) throws IOException {
    Path path = program.path();
    UserError.throwUnless(Files.exists(path), "--bin: " + path + " does not exist");
    UserError.throwUnless(
        !program.isSource(),
        "--bin: %s is not a module; did you mean --go %s?"
            .formatted(path, ShellWords.quote(path.toString())));
    byte[] bytes = Files.readAllBytes(path);
    if (WasmModule.isModule(bytes)) {
      return bytes;
    }
    String problem =
        GoExecutable.isGoExecutable(path)
            ? "is a native executable; pass the directory of its source to --go instead"
            : "is not a WebAssembly module for WASI preview 1; glomers test runs any other program";
    throw new UserError("--bin: " + path + " " + problem);
  }
}
