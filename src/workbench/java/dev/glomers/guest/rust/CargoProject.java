package dev.glomers.guest.rust;

import static dev.glomers.guest.rust.RustToolchain.TARGET;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.glomers.guest.source.BuildTool;
import dev.glomers.guest.source.BuildTool.Result;
import dev.glomers.guest.source.CompilableSource;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Sha256;
import dev.glomers.support.text.ShellWords;
import dev.glomers.support.text.TextFiles;
import dev.glomers.support.text.TextResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The binary of the Cargo project that {@code --cargo} names. Cargo updates only a copy of the lock
 * file, and builds in a directory of the user's cache, so the project and its own builds stay
 * untouched.
 */
public final class CargoProject implements CompilableSource {
  private static final String MANIFEST = "Cargo.toml";
  private static final String WRAPPER = "rustc-wrapper.sh";
  private static final JsonMapper MAPPER = new JsonMapper();

  /**
   * The changes to the profile of a plain {@code cargo build}, whose checks for overflow stay. An
   * incremental build would give the same source different hashes.
   */
  private static final List<String> PROFILE =
      List.of("opt-level=1", "debug=\"line-tables-only\"", "strip=false", "incremental=false");

  /** Earlier versions lack threads in WebAssembly, or cannot wake a thread that awaits a timer. */
  private static final int OLDEST_TOKIO_MINOR = 43;

  private static final Pattern LOCKED_TOKIO =
      Pattern.compile("name = \"tokio\"\\s+version = \"(1\\.(\\d{1,4})\\.[^\"]*)\"");

  private static final Pattern FAILED_CRATE =
      Pattern.compile("(?:could not compile|custom build command for) `([\\w-]+)");

  private final Path directory;
  private final CargoWorkspace workspace;
  private final CargoWorkspace.Binary binary;
  private final Path cache;

  /** The workspace that Cargo builds: the project's, or its {@link WorkspaceMirror}. */
  private Path builtRoot;

  /**
   * Asks Cargo for the binaries of a project, and selects one.
   *
   * @param path a package or a workspace: its directory or its manifest
   * @param binaryName the binary to build, or null if the project has only one
   * @throws UserError if Cargo is missing, or if the arguments do not select one binary
   */
  public CargoProject(Path path, @Nullable String binaryName) throws IOException {
    this(path, binaryName, cacheOfUser());
  }

  /** Does the same, and keeps the builds below the given directory. */
  CargoProject(Path path, @Nullable String binaryName, Path cache) throws IOException {
    this.cache = cache;
    UserError.throwUnless(Files.exists(path), path + " does not exist");
    UserError.throwUnless(
        isAt(path),
        "%s is not the directory of a %s; glomers init rust starts a project"
            .formatted(path, MANIFEST));
    directory =
        (Files.isDirectory(path) ? path : path.toAbsolutePath().resolveSibling(".")).toRealPath();
    workspace = readWorkspace(directory);
    binary = workspace.select(directory, binaryName);
    builtRoot = workspace.root();
  }

  /**
   * Returns the binaries of a manifest's whole workspace.
   *
   * @throws UserError if Cargo is missing, or cannot read the manifest
   */
  public static List<CargoWorkspace.Binary> listBinaries(Path manifest) throws IOException {
    return readWorkspace(manifest.resolveSibling("").toRealPath()).binaries();
  }

  private static CargoWorkspace readWorkspace(Path directory) throws IOException {
    Result metadata =
        run(directory, Map.of(), "cargo", "metadata", "--no-deps", "--format-version=1");
    UserError.throwUnless(
        metadata.succeeded(), "cargo cannot read " + directory + ":\n" + metadata.stderr().strip());
    return CargoWorkspace.of(MAPPER.readTree(metadata.stdout()));
  }

  /** Returns whether a path is a Cargo manifest, or the directory of one. */
  public static boolean isAt(Path path) {
    return Files.isRegularFile(path.endsWith(MANIFEST) ? path : path.resolve(MANIFEST));
  }

  @Override
  public String buildCommand() {
    return "cargo build";
  }

  @Override
  public WasmModule buildModule() throws IOException {
    requireTarget();
    Result build = build(Map.of("RUSTC_WRAPPER", writeWrapper().toString()), "--target", TARGET);
    // Only the build tells whether this binary uses the tokio that the workspace has locked.
    boolean usesTokio = build.stdout().contains("\"name\":\"tokio\"");
    if (usesTokio || (!build.succeeded() && build.stderr().contains("`tokio`"))) {
      requireRecentTokio();
    }
    if (!build.succeeded()) {
      Matcher crate = FAILED_CRATE.matcher(build.stderr());
      throw new BuildFailure(
          "cargo could not build %s for WASI; if it builds only natively, use glomers test instead"
              .formatted(crate.find() ? "the crate " + crate.group(1) : binary.name()),
          build.stderr());
    }
    return WasmModule.of(
        binary.name(),
        Files.readAllBytes(executableOf(build)),
        module -> RustModule.prepare(module, workspace.root()));
  }

  @Override
  public Path buildExecutable(CleanupScope scope) throws IOException {
    Result build = build(Map.of());
    if (!build.succeeded()) {
      throw new BuildFailure("cargo build failed for " + binary.name(), build.stderr());
    }
    return executableOf(build);
  }

  private void requireTarget() throws IOException {
    Result library =
        run(directory, Map.of(), "rustc", "--print", "target-libdir", "--target", TARGET);
    RustToolchain toolchain =
        new RustToolchain(
            run(directory, Map.of(), "rustc", "--version").stdout().strip(),
            run(directory, Map.of(), "rustc", "--print", "sysroot").stdout().strip(),
            library.succeeded() && Files.isDirectory(Path.of(library.stdout().strip())));
    Optional<String> problem = toolchain.findProblem();
    if (problem.isPresent()) {
      throw new UserError(problem.get());
    }
  }

  private void requireRecentTokio() throws IOException {
    Matcher tokio = LOCKED_TOKIO.matcher(TextFiles.read(builtRoot.resolve("Cargo.lock")));
    if (tokio.find() && Integer.parseInt(tokio.group(2)) < OLDEST_TOKIO_MINOR) {
      throw new UserError(
          "the simulator needs tokio 1.%d or later, and Cargo.lock has %s: run %s"
              .formatted(OLDEST_TOKIO_MINOR, tokio.group(1), inWorkspace("cargo update -p tokio")));
    }
  }

  /** Builds the project itself if its lock file is up to date, and otherwise its mirror. */
  private Result build(Map<String, String> environment, String... options) throws IOException {
    Result locked = runBuild(environment, /* isLocked= */ true, options);
    if (locked.succeeded() || !locked.stderr().contains("--locked was passed")) {
      return locked;
    }
    builtRoot = WorkspaceMirror.update(workspace.root(), cacheDirectory().resolve("mirror"));
    return runBuild(environment, /* isLocked= */ false, options);
  }

  private Result runBuild(Map<String, String> variables, boolean isLocked, String... options)
      throws IOException {
    Path manifest = builtRoot.resolve(workspace.root().relativize(binary.manifest()));
    List<String> command = new ArrayList<>(List.of("cargo", "build", "--quiet"));
    if (isLocked) {
      command.add("--locked");
    }
    command.add("--message-format=json-render-diagnostics");
    command.addAll(List.of("--manifest-path", manifest.toString()));
    command.addAll(List.of("--bin", binary.name(), "--target-dir", cacheDirectory().toString()));
    PROFILE.forEach(setting -> command.addAll(List.of("--config", "profile.dev." + setting)));
    command.addAll(List.of(options));
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("GLOMERS_WORKSPACE", builtRoot.toString());
    return run(directory, environment, command.toArray(String[]::new));
  }

  private String inWorkspace(String command) {
    return command + " in " + ShellWords.quote(workspace.root().toString());
  }

  private Path executableOf(Result build) throws IOException {
    for (String line : build.stdout().lines().filter(each -> each.startsWith("{")).toList()) {
      JsonNode executable = MAPPER.readTree(line).path("executable");
      if (executable.isTextual()) {
        return Path.of(executable.asText());
      }
    }
    throw new UserError("cargo built no executable for " + binary.name());
  }

  private static Path cacheOfUser() {
    String variable = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    return variable.isEmpty() ? Path.of(home, ".cache") : Path.of(variable);
  }

  /** Cargo does not notice a change of the wrapper, so each wrapper has its own directories. */
  private Path cacheDirectory() throws IOException {
    String hash = Sha256.of(workspace.root() + readWrapper());
    String name = workspace.root().getFileName() + "-" + hash.substring(0, 16);
    return Files.createDirectories(cache.resolve("glomers/cargo").resolve(name)).toAbsolutePath();
  }

  private static String readWrapper() {
    return TextResources.read("/dev/glomers/guest/rust/" + WRAPPER);
  }

  /** Replaces the script atomically, because another shard of a sweep may be running it. */
  private Path writeWrapper() throws IOException {
    try (CleanupScope scope = CleanupScope.open()) {
      Path draft = scope.newDirectoryIn(cacheDirectory()).resolve(WRAPPER);
      Files.writeString(draft, readWrapper());
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwx------"));
      return Files.move(draft, cacheDirectory().resolve(WRAPPER), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Runs a command in the project, whose files may select a toolchain and configure Cargo. */
  private static Result run(Path directory, Map<String, String> environment, String... command)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().putAll(environment);
    return BuildTool.run(
        builder,
        "building a Cargo project needs Rust on the PATH: install it from https://rustup.rs");
  }
}
