package dev.glomers.guest.module;

import dev.glomers.guest.go.GoCompiler;
import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.output.report.TestText;
import dev.glomers.output.terminal.Progress;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.SavedModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Says where the user's module comes from, and how to start it.
 *
 * @param path a module, or a Go package
 * @param isGoPackage whether the path was given to {@code --go}, rather than to {@code --bin}
 * @param arguments the module's command-line arguments
 */
public record ModuleSource(Path path, boolean isGoPackage, List<String> arguments) {
  /** Returns the source of a saved failure's module. Its existence is checked here. */
  public static ModuleSource of(SavedModule saved) {
    UserError.throwUnless(
        !saved.path().isEmpty() && Files.exists(Path.of(saved.path())),
        "--replay: the failure was found with %s, which does not exist here; name the node with %s"
            .formatted(saved.path(), saved.go() ? "--go" : "--bin"));
    return new ModuleSource(Path.of(saved.path()), saved.go(), saved.arguments());
  }

  public ModuleSource withArguments(List<String> newArguments) {
    return new ModuleSource(path, isGoPackage, newArguments);
  }

  /** Reads or builds the module. */
  WasmModule load() throws IOException {
    UserError.throwUnless(Files.exists(path), option() + ": " + path + " does not exist");
    byte[] bytes = isGoPackage ? build() : read();
    GoSourceTree sources = isGoPackage ? GoSourceTree.of(path) : GoSourceTree.UNKNOWN;
    return WasmModule.of(
        path.toString(),
        bytes,
        binary -> GoModule.isGo(binary) ? GoModule.prepare(binary, sources) : new RustModule());
  }

  private byte[] build() throws IOException {
    requireGoSource();
    try (Progress progress = Progress.start(shortName())) {
      progress.show("go build");
      return GoCompiler.build(path, System.err::println);
    }
  }

  /** Builds the Go package for this machine, as a temporary file that lasts until the JVM exits. */
  public Path buildExecutable() throws IOException {
    requireGoSource();
    Path executable = Files.createTempFile("glomers-node-", "");
    executable.toFile().deleteOnExit();
    try (Progress progress = Progress.start(shortName())) {
      progress.show("go build");
      GoCompiler.buildExecutable(path, executable, System.err::println);
    }
    return executable;
  }

  private void requireGoSource() {
    UserError.throwUnless(Files.exists(path), "--go: " + path + " does not exist");
    UserError.throwUnless(
        Files.isDirectory(path) || isGoFile(),
        "--go: " + path + " is not Go source: name the directory of your main package");
  }

  private byte[] read() throws IOException {
    UserError.throwUnless(
        !Files.isDirectory(path) && !isGoFile(),
        "--bin: %s is not a module; did you mean --go %s?".formatted(path, quotedPath()));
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

  private boolean isGoFile() {
    return path.toString().endsWith(".go");
  }

  private String option() {
    return isGoPackage ? "--go" : "--bin";
  }

  private String quotedPath() {
    return TestText.shellQuote(path.toString());
  }

  /** Returns the name of the file or directory, without its parents. */
  String shortName() {
    return String.valueOf(path.toAbsolutePath().normalize().getFileName());
  }

  /** Returns the options that select this module, for the end of a command and after a space. */
  public String asCommandLine() {
    return " " + option() + " " + quotedPath() + TestText.nodeArguments(arguments);
  }
}
