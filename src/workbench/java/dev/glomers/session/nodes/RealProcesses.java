package dev.glomers.session.nodes;

import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.jvm.JvmProgram;
import dev.glomers.guest.jvm.JvmTool;
import dev.glomers.guest.process.NodeDirectories;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.Part;
import dev.glomers.session.NodeLauncher;
import dev.glomers.session.TestRunner;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An executable that is started once for each node, with its arguments. */
public final class RealProcesses implements NodesUnderTest.Real {
  private final Path file;
  private final List<String> arguments;
  private final Optional<String> buildHash;

  /** Owns the file if that is a temporary build or script. */
  private final CleanupScope scope;

  private RealProcesses(
      Path file, List<String> arguments, Optional<String> buildHash, CleanupScope scope) {
    this.scope = scope;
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
    CleanupScope scope = CleanupScope.open();
    try {
      return program.isSource() ? ofSource(program, scope) : ofFile(program, scope);
    } catch (IOException | RuntimeException e) {
      scope.close();
      throw e;
    }
  }

  private static RealProcesses ofSource(UserProgram program, CleanupScope scope)
      throws IOException {
    Path built = ProgramBuilder.buildExecutable(program, scope);
    return new RealProcesses(
        built, program.arguments(), Optional.of(Sha256.of(Files.readAllBytes(built))), scope);
  }

  /** The file is a jar, a Java or Kotlin program of a project, or else an executable. */
  private static RealProcesses ofFile(UserProgram program, CleanupScope scope) throws IOException {
    Path file = program.path();
    List<String> arguments = new ArrayList<>(program.arguments());
    Optional<JvmProgram> source = JvmProgram.at(file);
    Optional<String> buildHash = Optional.empty();
    if (source.isPresent()) {
      JvmProgram.Launcher launcher = ProgramBuilder.buildLauncher(program, source.get());
      file = launcher.script();
      buildHash = launcher.hash();
    } else if (file.toString().endsWith(".jar")
        && Files.isRegularFile(file)
        && !Executables.firstLine(file).startsWith("#!")) {
      arguments.addAll(0, List.of("-jar", file.toAbsolutePath().toString()));
      arguments.addAll(0, JvmTool.NODE_OPTIONS);
      file = Path.of(JvmTool.javaCommand());
    }
    return new RealProcesses(Executables.find(file, arguments), arguments, buildHash, scope);
  }

  /** Returns the launcher of the Java challenge that a part's configuration selects. */
  public static RealProcesses ofSolution(Part part) throws IOException {
    CleanupScope scope = CleanupScope.open();
    return new RealProcesses(
        Executables.find(NodeLauncher.findOrCreate(part, scope), List.of()),
        List.of(),
        Optional.empty(),
        scope);
  }

  /**
   * Returns the path by which the program is started. A link to a script is resolved, as Maelstrom
   * does, so that the script finds the files beside it. A link to a binary is kept, because the
   * binary may depend on it: a virtualenv's {@code python3} is a link to the system's Python, which
   * finds the virtualenv by the path of that link.
   */
  private Path executable() throws IOException {
    return Executables.firstLine(file).startsWith("#!") ? file.toRealPath() : file;
  }

  /**
   * Creates the platform that starts this program's processes for one run. The caller must close
   * it.
   *
   * @param logStderr whether to copy the nodes' stderr to our own stderr
   */
  public ProcessPlatform newPlatform(NodeDirectories directories, boolean logStderr)
      throws IOException {
    return new ProcessPlatform(executable(), arguments, directories, logStderr, new GoExecutable());
  }

  @Override
  public TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter stderr) {
    return (test, seed, trace) -> {
      try (ProcessPlatform platform = newPlatform(NodeDirectories.PRIVATE, false)) {
        platform.filterStderr(stderr);
        return adjustment.apply(Simulation.of(test, platform)).run(seed, trace);
      }
    };
  }

  @Override
  public boolean exitsWithoutInput() throws IOException {
    try (ProcessPlatform platform = newPlatform(NodeDirectories.PRIVATE, false)) {
      return platform.exitsWithoutInput();
    }
  }

  @Override
  public Optional<String> buildHash() {
    return buildHash;
  }

  @Override
  public void close() {
    scope.close();
  }
}
