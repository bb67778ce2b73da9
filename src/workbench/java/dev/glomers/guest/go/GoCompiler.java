package dev.glomers.guest.go;

import dev.glomers.guest.go.edit.GoEdits;
import dev.glomers.guest.source.BuildTool;
import dev.glomers.guest.source.BuildTool.Result;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a Go program as a WebAssembly module or as an executable, with the user's own {@code go}
 * command.
 */
public final class GoCompiler {
  private static final String INSTALL_GO =
      "building a Go program needs Go 1.21 or later on the PATH: install it from"
          + " https://go.dev/dl, or with brew install go";

  /** The error of Go 1.20 and earlier, which cannot compile for WASI. */
  private static final String UNKNOWN_TARGET = "unsupported GOOS/GOARCH pair";

  /**
   * The conventional build tag with which a library avoids system calls. Libraries that are older
   * than Go's support for WASI, such as logrus 1.9.3, compile for WASI only with this tag.
   */
  private static final String PORTABLE_TAG = "appengine";

  /** The first bytes of the file that Go builds from a package other than {@code main}. */
  private static final byte[] ARCHIVE_HEADER = "!<arch>".getBytes(StandardCharsets.US_ASCII);

  private GoCompiler() {}

  /**
   * Builds a main package, and returns the module. The same source gives the same bytes in any
   * directory and at any commit, so the hash of a module changes only with its code. A build that
   * fails is tried once more with the {@link #PORTABLE_TAG}.
   *
   * @param source the package's directory, or its only file
   * @throws UserError if Go is missing or the build fails
   */
  public static byte[] build(Path source) throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      Path output = scope.newDirectory().resolve("node.wasm");
      ProcessBuilder command = moduleCommand(source.toAbsolutePath(), output);
      Result build = run(command);
      if (build.stderr().contains(UNKNOWN_TARGET)) {
        throw new UserError(INSTALL_GO);
      }
      if (!build.succeeded()) {
        Result portable = run(withPortableTag(command));
        build = portable.succeeded() ? portable : build;
      }
      if (!build.succeeded()) {
        throw new BuildFailure(
            "go build failed for %s; if the program builds only natively, use glomers test instead"
                .formatted(source),
            build.stderr());
      }
      byte[] module = Files.readAllBytes(output);
      if (!WasmModule.isModule(module)) {
        throw notMainPackage(source);
      }
      return module;
    }
  }

  /**
   * Builds a main package for this machine. The executable keeps the whole paths of its source, so
   * that the files in its stack traces can be read.
   *
   * @param source the package's directory, or its only file
   * @throws UserError if Go is missing or the build fails
   */
  static void buildExecutable(Path source, Path output) throws IOException {
    ProcessBuilder command = goBuild(source.toAbsolutePath(), output, List.of());
    command.environment().keySet().removeAll(List.of("GOOS", "GOARCH"));
    Result build = run(command);
    if (!build.succeeded()) {
      throw new BuildFailure("go build failed for " + source, build.stderr());
    }
    try (InputStream built = Files.newInputStream(output)) {
      if (Arrays.equals(built.readNBytes(ARCHIVE_HEADER.length), ARCHIVE_HEADER)) {
        throw notMainPackage(source);
      }
    }
  }

  /**
   * Returns the line with the language version that {@code go mod init} writes, such as {@code go
   * 1.26.3}. Returns empty if Go is missing.
   */
  public static Optional<String> findGoDirective() throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      Path directory = scope.newDirectory();
      if (!run(new ProcessBuilder("go", "mod", "init", "node").directory(directory.toFile()))
          .succeeded()) {
        return Optional.empty();
      }
      return Files.readAllLines(directory.resolve("go.mod")).stream()
          .filter(line -> line.startsWith("go "))
          .findFirst();
    } catch (UserError notInstalled) {
      return Optional.empty();
    }
  }

  private static UserError notMainPackage(Path source) {
    return new UserError(source + " is not a main package: name the directory of func main");
  }

  /**
   * Go finds the module of a package through its working directory, so it runs beside the source.
   */
  private static ProcessBuilder goBuild(Path source, Path output, List<String> flags) {
    boolean isDirectory = Files.isDirectory(source);
    List<String> command = new ArrayList<>(List.of("go", "build", "-buildvcs=false"));
    command.addAll(flags);
    command.addAll(
        List.of("-o", output.toString(), isDirectory ? "." : "./" + source.getFileName()));
    ProcessBuilder builder = new ProcessBuilder(command);
    // An interrupted build leaves its intermediate files, so they go to the output's directory.
    builder.environment().put("GOTMPDIR", output.toAbsolutePath().resolveSibling("").toString());
    return builder.directory((isDirectory ? source : source.resolveSibling(".")).toFile());
  }

  private static ProcessBuilder moduleCommand(Path source, Path output) {
    List<String> flags = new ArrayList<>(List.of("-trimpath"));
    flags.addAll(GoEdits.BUILD_FLAGS);
    ProcessBuilder builder = goBuild(source, output, flags);
    builder.environment().putAll(Map.of("GOOS", "wasip1", "GOARCH", "wasm", "CGO_ENABLED", "0"));
    return builder;
  }

  /** Adds the {@link #PORTABLE_TAG} to the user's own flags, which may already name some tags. */
  private static ProcessBuilder withPortableTag(ProcessBuilder command) throws IOException {
    String flags = run(new ProcessBuilder("go", "env", "GOFLAGS")).stdout().strip();
    String tag = "-tags=" + PORTABLE_TAG;
    command
        .environment()
        .put(
            "GOFLAGS",
            flags.contains("-tags=") ? flags.replace("-tags=", tag + ",") : flags + " " + tag);
    return command;
  }

  private static Result run(ProcessBuilder command) throws IOException {
    return BuildTool.run(command, INSTALL_GO);
  }
}
