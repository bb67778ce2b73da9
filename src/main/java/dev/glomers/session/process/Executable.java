package dev.glomers.session.process;

import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.NodeLauncher;
import dev.glomers.session.ProgramBuilder;
import dev.glomers.session.TestRunner;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The executable that {@code glomers test} starts for each node, with its arguments. */
public record Executable(Path file, List<String> arguments) implements TestRunner {
  private static final Pattern SOURCE_FILE = Pattern.compile(".*\\.(rs|java|kt|c|cpp|cs|zig|hs)");
  private static final int MAX_SHEBANG_BYTES = 256;

  /** Returns the executable that {@code --bin} names, or builds one from source. */
  public static Executable findOrBuild(UserProgram program) throws IOException {
    return find(
        program.isSource() ? ProgramBuilder.buildExecutable(program) : program.path(),
        program.arguments());
  }

  /** Returns the launcher of this project's own solution to a part. */
  static Executable ofSolution(Part part) throws IOException {
    return find(NodeLauncher.findOrCreate(part), List.of());
  }

  /**
   * Finds the program that the user named: a file, or else a command on the PATH.
   *
   * @throws UserError if the program cannot be started; the message says how to fix that
   */
  static Executable find(Path name, List<String> arguments) throws IOException {
    Path file = Files.exists(name) ? name : findOnPath(name);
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
    return new Executable(file, arguments);
  }

  private static Path findOnPath(Path name) {
    UserError.throwUnless(
        name.getParent() == null, name + " does not exist: is the program built?");
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory).resolve(name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(
            () -> new UserError(name + " was not found in the working directory or on the PATH"));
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
  ProcessPlatform newPlatform(boolean logStderr) throws IOException {
    return new ProcessPlatform(executable(), arguments, logStderr, new GoExecutable());
  }

  @Override
  public Run run(OfficialTest test, long seed, Trace trace) throws IOException {
    try (ProcessPlatform platform = newPlatform(false)) {
      return Simulation.of(test, platform).run(seed, trace);
    }
  }

  /** Returns a runner of this program whose runs end once an anomaly of a fatal kind is certain. */
  public TestRunner endingEarlyOn(Predicate<String> isFatalKind) {
    return (test, seed, trace) -> {
      try (ProcessPlatform platform = newPlatform(false)) {
        return Simulation.of(test, platform).endingEarly(isFatalKind).run(seed, trace);
      }
    };
  }
}
