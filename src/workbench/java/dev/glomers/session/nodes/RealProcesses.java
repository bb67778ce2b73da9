package dev.glomers.session.nodes;

import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.jvm.JvmProgram;
import dev.glomers.guest.jvm.JvmTool;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.NodeLauncher;
import dev.glomers.session.TestRunner;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.CommandPath;
import dev.glomers.support.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** An executable that is started once for each node, with its arguments. */
public final class RealProcesses implements NodesUnderTest {
  private static final Pattern SOURCE_FILE = Pattern.compile(".*\\.(rs|java|kt|c|cpp|cs|zig|hs)");
  private static final int MAX_SHEBANG_BYTES = 256;

  private final Path file;
  private final List<String> arguments;
  private final Optional<String> buildHash;

  /** Whether the file is a temporary build, which closing these nodes deletes. */
  private final boolean isTemporary;

  private RealProcesses(
      Path file, List<String> arguments, Optional<String> buildHash, boolean isTemporary) {
    this.isTemporary = isTemporary;
    this.file = file;
    this.arguments = arguments;
    this.buildHash = buildHash;
  }

  /**
   * Finds a program's executable, or builds the executable from the program's source.
   *
   * @throws UserError if the build fails, or if the program cannot be started
   */
  public static RealProcesses build(UserProgram program) throws IOException {
    if (!program.isSource()) {
      return ofFile(program);
    }
    Path built = ProgramBuilder.buildExecutable(program);
    return new RealProcesses(
        built,
        program.arguments(),
        Optional.of(Sha256.of(Files.readAllBytes(built))),
        /* isTemporary= */ program.kind() == UserProgram.Kind.GO);
  }

  /** The file is a jar, a Java or Kotlin program of a project, or else an executable. */
  private static RealProcesses ofFile(UserProgram program) throws IOException {
    Path file = program.path();
    List<String> arguments = new ArrayList<>(program.arguments());
    Optional<JvmProgram> source = JvmProgram.at(file);
    if (source.isPresent()) {
      file = ProgramBuilder.buildLauncher(program, source.get());
    } else if (file.toString().endsWith(".jar")
        && Files.isRegularFile(file)
        && !firstLine(file).startsWith("#!")) {
      arguments.addAll(0, List.of("-jar", file.toAbsolutePath().toString()));
      file = Path.of(JvmTool.javaCommand());
    }
    return new RealProcesses(find(file), arguments, Optional.empty(), /* isTemporary= */ false);
  }

  /** Returns the launcher of the Java challenge that a part's configuration selects. */
  public static RealProcesses ofSolution(Part part) throws IOException {
    return new RealProcesses(
        find(NodeLauncher.findOrCreate(part)),
        List.of(),
        Optional.empty(),
        /* isTemporary= */ false);
  }

  /**
   * Finds the program that the user named: a file, or else a command on the PATH.
   *
   * @throws UserError if the program cannot be started; the message says how to fix that
   */
  static Path find(Path name) throws IOException {
    Path file = Files.isRegularFile(name) ? name : CommandPath.find(name).orElse(name);
    String[] words = name.toString().replaceFirst("^[.]/", "").split(" ", 2);
    if (!Files.exists(file) && words.length == 2 && isCommand(Path.of(words[0]))) {
      throw new UserError(
          "--bin takes only the program, and its arguments follow --: write --bin %s -- %s"
              .formatted(words[0], words[1]));
    }
    UserError.throwUnless(
        Files.exists(file),
        name
            + (name.getParent() == null
                ? " was not found in the working directory or on the PATH"
                : " does not exist: is the program built?"));
    UserError.throwUnless(
        !Files.isDirectory(file),
        name
            + " is a directory: pass the executable that you built there to --bin, a Go package to"
            + " --go, or a Cargo project to --cargo");

    if (!Files.isExecutable(file) || !Files.isRegularFile(file)) {
      UserError.throwUnless(
          !name.toString().endsWith(".wasm"),
          name + " is a WebAssembly module: run it with glomers simulate --bin");
      UserError.throwUnless(
          !name.toString().endsWith(".go"),
          name + " is Go source: pass the directory of its package to --go instead of --bin");
      UserError.throwUnless(
          !SOURCE_FILE.matcher(name.toString()).matches(),
          name + " is source code: build it, and pass the executable to --bin");
      throw new UserError(name + " is not executable: run chmod +x " + name);
    }
    requireInterpreter(file);
    return file;
  }

  private static boolean isCommand(Path name) {
    return Files.isRegularFile(name) || CommandPath.find(name).isPresent();
  }

  /**
   * Checks that a script's interpreter exists. If it does not, the operating system misleadingly
   * reports that the script itself does not exist.
   */
  private static void requireInterpreter(Path file) throws IOException {
    String shebang = firstLine(file);
    if (shebang.startsWith("#!")) {
      UserError.throwUnless(
          !shebang.endsWith("\r"), file + " has Windows line endings (CRLF): save it with LF");
      String interpreter = shebang.substring(2).strip().split("\\s", 2)[0];
      UserError.throwUnless(
          new File(interpreter).exists(),
          file + " begins with #!" + interpreter + ", but that interpreter does not exist");
    }
  }

  /** Returns the beginning of the first line, or an empty string if the file is not readable. */
  private static String firstLine(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_SHEBANG_BYTES), StandardCharsets.UTF_8).split("\n", 2)[0];
    }
  }

  /**
   * Returns the path by which the program is started. A link to a script is resolved, as Maelstrom
   * does, so that the script finds the files beside it. A link to a binary is kept, because the
   * binary may depend on it: a virtualenv's {@code python3} is a link to the system's Python, which
   * finds the virtualenv by the path of that link.
   */
  private Path executable() throws IOException {
    return firstLine(file).startsWith("#!") ? file.toRealPath() : file;
  }

  /**
   * Creates the platform that starts this program's processes for one run. The caller must close
   * it.
   *
   * @param logStderr whether to copy the nodes' stderr to our own stderr
   */
  public ProcessPlatform newPlatform(boolean logStderr) throws IOException {
    return new ProcessPlatform(executable(), arguments, logStderr, new GoExecutable());
  }

  @Override
  public Run run(Part part, OfficialTest test, long seed, Trace trace) throws IOException {
    return run(test, seed, trace);
  }

  /** Runs a test to its end. Real processes need no part, because they configure themselves. */
  public Run run(OfficialTest test, long seed, Trace trace) throws IOException {
    try (ProcessPlatform platform = newPlatform(false)) {
      return Simulation.of(test, platform).run(seed, trace);
    }
  }

  /** Returns a runner of this program whose runs end once an anomaly of a fatal kind is certain. */
  public TestRunner endingEarlyOn(Predicate<String> isFatalKind, StderrFilter stderr) {
    return runner(simulation -> simulation.endingEarly(isFatalKind), stderr);
  }

  /** Returns a runner of this program that adjusts the simulation of each test. */
  public TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter stderr) {
    return (test, seed, trace) -> {
      try (ProcessPlatform platform = newPlatform(false)) {
        platform.filterStderr(stderr);
        return adjustment.apply(Simulation.of(test, platform)).run(seed, trace);
      }
    };
  }

  /** Starts the program once, sends it nothing, and returns whether it soon exits by itself. */
  public boolean exitsWithoutInput() throws IOException {
    try (ProcessPlatform platform = newPlatform(false)) {
      return platform.exitsWithoutInput();
    }
  }

  /** Returns the executable file. */
  public Path file() {
    return file;
  }

  @Override
  public Optional<String> buildHash() {
    return buildHash;
  }

  @Override
  public void close() {
    if (isTemporary) {
      file.toFile().delete();
    }
  }
}
