package dev.glomers.session.check.selection;

import dev.glomers.explanation.Explainer;
import dev.glomers.output.report.FailureReport;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.check.ladder.Finding;
import dev.glomers.session.check.ladder.PartResult;
import dev.glomers.session.check.ladder.PartTester;
import dev.glomers.session.check.ladder.PlatformDoubt;
import dev.glomers.session.course.Course;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A toolchain and a tester without any process, for the project in one directory. The words in a
 * program's file decide what happens:
 *
 * <ul>
 *   <li>{@code solves:3a} passes that part, and answers the requests of its challenge;
 *   <li>{@code SYNTAX} does not build;
 *   <li>{@code STORM} gets no verdict in the simulator;
 *   <li>{@code USIZE} fails in the simulator, in a way that a native build can refute;
 *   <li>{@code RARE} fails in the simulator, in a way that a native build can only confirm;
 *   <li>{@code CRASH} fails as real processes, with another anomaly than all other failures;
 *   <li>{@code BUG} fails every part.
 * </ul>
 *
 * <p>A Go program is compiled together with {@link #GO_LIBRARY}. A real process also reads {@link
 * #RUNTIME_FILE} while it runs, which neither a compiler nor the scan of the sources sees.
 */
final class FakeMachine implements Builder, PartTester, Check.Listener {
  static final String GO_LIBRARY = "internal/build/library.go";
  static final String RUNTIME_FILE = "dist/helper.py";

  /** Reading the configuration of all parts would take longer than a check. */
  private static final Map<String, CheckRequest> REQUESTS = new ConcurrentHashMap<>();

  /** Each entry is the number of a part, and "simulated" or "real". */
  final List<String> tests = new CopyOnWriteArrayList<>();

  final List<String> builds = new CopyOnWriteArrayList<>();
  final List<String> notices = new CopyOnWriteArrayList<>();
  final AtomicInteger openBuilds = new AtomicInteger();

  /** Runs before each build and each test, on the thread that does the work. */
  volatile Runnable beforeStep = () -> {};

  boolean hasSimulator = true;

  private final Path root;

  private final class Nodes implements NodesUnderTest {
    private final String text;
    private final boolean isCompiled;
    private final boolean isSimulated;

    Nodes(String text, boolean isCompiled, boolean isSimulated) {
      this.text = text;
      this.isCompiled = isCompiled;
      this.isSimulated = isSimulated;
      openBuilds.incrementAndGet();
    }

    @Override
    public Run run(Part part, OfficialTest test, long seed, Trace trace) {
      throw new AssertionError("only the tester runs nodes");
    }

    @Override
    public Optional<String> buildHash() {
      return isCompiled ? Optional.of(text + isSimulated) : Optional.empty();
    }

    @Override
    public void close() {
      openBuilds.decrementAndGet();
    }
  }

  FakeMachine(Path root) {
    this.root = root;
  }

  /** Runs {@code glomers check} with an argument, which is empty for the plain command. */
  CheckResult check(String argument) throws IOException {
    tests.clear();
    builds.clear();
    notices.clear();
    return Check.run(
        REQUESTS.computeIfAbsent(argument, FakeMachine::parse), root, this, this, this);
  }

  private static CheckRequest parse(String argument) {
    boolean namesParts = !argument.isEmpty() && !argument.equals("--rerun");
    TestSpec spec = TestSpec.of(namesParts ? argument : "all").build();
    return CheckRequest.of(spec, namesParts, argument.equals("--rerun"), Path.of("/"));
  }

  Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), text);
  }

  void writeGoNode(String directory, String words) throws IOException {
    write("go.mod", "module nodes");
    write(directory + "/main.go", "package main\n// in_reply_to " + words + " \nfunc main() {}\n");
  }

  void writeScript(String path, String words) throws IOException {
    write(path, "#!/usr/bin/env python3\n# in_reply_to " + words + " \n")
        .toFile()
        .setExecutable(true);
  }

  @Override
  public void runCommand(Path directory, String command) throws IOException {
    builds.add(command);
    if (!command.startsWith("cp ")) {
      throw new BuildFailure("the build failed: " + command, "no such command");
    }
    String[] words = command.split(" ", -1);
    write(words[2], Files.readString(directory.resolve(words[1]))).toFile().setExecutable(true);
  }

  @Override
  public NodesUnderTest buildForSimulator(UserProgram program) throws IOException {
    UserError.throwUnless(hasSimulator, "Node.js is missing");
    return new Nodes(compile(program), true, true);
  }

  @Override
  public NodesUnderTest buildForProcesses(UserProgram program) throws IOException {
    if (program.isSource()) {
      return new Nodes(compile(program), true, false);
    }
    UserError.throwUnless(Files.isExecutable(program.path()), "the script is not executable");
    return new Nodes(Files.readString(program.path()), false, false);
  }

  @Override
  public NodesUnderTest buildBeansForProcesses(Part part) {
    throw new AssertionError("this machine has no beans");
  }

  private String compile(UserProgram program) throws IOException {
    step();
    builds.add(program.shortName());
    String text = Files.readString(program.path().resolve("main.go")) + readIfExists(GO_LIBRARY);
    if (text.contains("SYNTAX")) {
      throw new BuildFailure("go build failed", "syntax error");
    }
    return text;
  }

  @Override
  public PartResult test(TestSpec spec, Part part, NodesUnderTest built) throws IOException {
    step();
    Nodes nodes = (Nodes) built;
    String number = Course.numberOf(part);
    tests.add(number + (nodes.isSimulated ? " simulated" : " real"));
    if (nodes.isSimulated && nodes.text.contains("STORM")) {
      throw new CannotSimulateException("a message storm");
    }
    String text = nodes.text + (nodes.isSimulated ? "" : readIfExists(RUNTIME_FILE));
    PlatformDoubt doubt = nodes.isSimulated ? doubtAbout(text) : PlatformDoubt.NONE;
    boolean crashes = !nodes.isSimulated && text.contains("CRASH");
    boolean fails = text.contains("BUG") || crashes || doubt != PlatformDoubt.NONE;
    if (text.contains("solves:" + number + " ") && !fails) {
      return new PartResult.Passed(
          Verdict.PASSED,
          nodes.isSimulated,
          "1 run",
          Figures.NONE,
          false,
          List.of(),
          Optional.empty());
    }
    Anomaly anomaly =
        crashes
            ? new Anomaly("crash", new Evidence.Text("a node exited"), false)
            : new Anomaly("lost", new Evidence.Text("a value is lost"), false);
    FailureReport report =
        new FailureReport(
            part.name(), false, true, Explainer.withoutMessages(anomaly), "glomers test", "");
    return new PartResult.Failed(
        new Finding(
            "a test fails",
            nodes.isSimulated,
            report,
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        List.of(),
        Figures.NONE,
        doubt);
  }

  private static PlatformDoubt doubtAbout(String text) {
    if (text.contains("USIZE")) {
      return PlatformDoubt.REFUTABLE;
    }
    return text.contains("RARE") ? PlatformDoubt.LASTING : PlatformDoubt.NONE;
  }

  @Override
  public List<Part> probe(NodesUnderTest built, List<Part> parts) {
    tests.add("probe");
    return parts.stream()
        .filter(part -> ((Nodes) built).text.contains("solves:" + part.name().charAt(0)))
        .toList();
  }

  private void step() {
    beforeStep.run();
    Tasks.throwIfCanceled();
  }

  private String readIfExists(String path) throws IOException {
    return Files.exists(root.resolve(path)) ? Files.readString(root.resolve(path)) : "";
  }

  @Override
  public void notice(String text) {
    notices.add(text);
  }

  @Override
  public void finished(PartStatus status) {}
}
