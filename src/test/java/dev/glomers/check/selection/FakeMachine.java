package dev.glomers.check.selection;

import dev.glomers.check.guess.DryRun;
import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartTester;
import dev.glomers.check.ladder.PlatformDoubt;
import dev.glomers.explanation.Explainer;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.output.report.FailureReport;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.TestRunner;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.course.Course;
import dev.glomers.session.nodes.Budget;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.Verdict;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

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
 *   <li>{@code BUG} fails every part;
 *   <li>{@code dies:3} crashes on the requests of that challenge;
 *   <li>{@code LIBRARY} ends quietly before {@code init_ok};
 *   <li>{@code dry-run:TOOL} and {@code dry-run:UNSAFE} change a copy of the project;
 *   <li>{@code reads:lib/a.py} makes a script read that file of the project while it runs.
 * </ul>
 *
 * <p>A Go program is compiled together with {@link #GO_LIBRARY}. The command {@code sh} is an
 * interpreter of the script in its first argument.
 */
final class FakeMachine implements Builder, PartTester, Check.Listener {
  static final String GO_LIBRARY = "internal/build/library.go";

  private static final Pattern READ = Pattern.compile("reads:(\\S+)");

  /** Reading the configuration of all parts would take longer than a check. */
  private static final Map<String, CheckRequest> REQUESTS = new ConcurrentHashMap<>();

  /** Each entry is the number of a part, and "simulated" or "real". */
  final List<String> tests = new CopyOnWriteArrayList<>();

  /** Each entry is the number of a part, and the name of a program that has ever passed it. */
  final Set<String> passes = ConcurrentHashMap.newKeySet();

  /** The parts in progress that the check has shown before it tested earlier parts again. */
  final List<CheckResult> earlyFailures = new CopyOnWriteArrayList<>();

  /** Each entry has the numbers of the parts whose smoke tests have run at the same time. */
  final List<List<String>> smokeTests = new CopyOnWriteArrayList<>();

  /** The texts of all programs that have ever run in the project itself. */
  final Set<String> started = ConcurrentHashMap.newKeySet();

  final List<String> builds = new CopyOnWriteArrayList<>();
  final List<String> notices = new CopyOnWriteArrayList<>();
  final AtomicInteger openBuilds = new AtomicInteger();

  /** Runs before each build and each test, on the thread that does the work. */
  volatile Runnable beforeStep = () -> {};

  boolean hasSimulator = true;

  private final Path root;

  private class Nodes implements NodesUnderTest {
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
    public Optional<String> buildHash() {
      return isCompiled ? Optional.of(text + isSimulated) : Optional.empty();
    }

    @Override
    public TestRunner runner(Part part, UnaryOperator<Simulation> adjustment) {
      throw new AssertionError("only the tester runs nodes");
    }

    @Override
    public Budget budget() {
      throw new AssertionError("only the tester runs nodes");
    }

    @Override
    public void close() {
      openBuilds.decrementAndGet();
    }
  }

  private final class Module extends Nodes implements NodesUnderTest.Simulated {
    Module(String text) {
      super(text, true, true);
    }

    @Override
    public Simulation simulation(Part part, OfficialTest test) {
      throw new AssertionError("only the tester runs nodes");
    }
  }

  FakeMachine(Path root) {
    this.root = root;
  }

  /** Runs {@code glomers check} with an argument, which is empty for the plain command. */
  CheckResult check(String argument) throws IOException {
    tests.clear();
    builds.clear();
    smokeTests.clear();
    notices.clear();
    earlyFailures.clear();
    return Check.run(
        REQUESTS.computeIfAbsent(argument, FakeMachine::parse),
        root,
        this,
        this::dryRun,
        this,
        this);
  }

  /** Runs {@code glomers check} with a program on the command line. */
  CheckResult check(String argument, UserProgram program) throws IOException {
    TestSpec spec = TestSpec.of(argument.isEmpty() ? "all" : argument).program(program).build();
    return Check.run(
        CheckRequest.of(spec, !argument.isEmpty(), false), root, this, this::dryRun, this, this);
  }

  private static CheckRequest parse(String argument) {
    boolean namesParts = !argument.isEmpty() && !argument.equals("--rerun");
    TestSpec spec = TestSpec.of(namesParts ? argument : "all").build();
    return CheckRequest.of(spec, namesParts, argument.equals("--rerun"));
  }

  Path write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), text);
  }

  void writeGoNode(String directory, String words) throws IOException {
    write("go.mod", "module nodes");
    write(
        directory + "/main.go",
        "package main\n// in_reply_to " + words + " \nfunc main() { serve(os.Stdin) }\n");
  }

  void writeScript(String path, String words) throws IOException {
    write(path, "#!/usr/bin/env python3\nserve(sys.stdin) # in_reply_to " + words + " \n")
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

  private DryRun.Result dryRun(Path directory, UserProgram script) throws IOException {
    String text = Files.readString(script.path());
    return new DryRun.Result(!text.contains("dry-run:"), text.contains("dry-run:TOOL"), "its log");
  }

  @Override
  public Set<Part> findBroken(Map<Part, NodesUnderTest> nodesByPart) throws IOException {
    smokeTests.add(nodesByPart.keySet().stream().map(Course::numberOf).sorted().toList());
    Set<Part> broken = new HashSet<>();
    for (Map.Entry<Part, NodesUnderTest> entry : nodesByPart.entrySet()) {
      if (withFilesRead(((Nodes) entry.getValue()).text, new HashSet<>()).contains("BUG")) {
        broken.add(entry.getKey());
      }
    }
    return broken;
  }

  @Override
  public NodesUnderTest buildForSimulator(UserProgram program) throws IOException {
    UserError.throwUnless(hasSimulator, "Node.js is missing");
    return new Module(compile(program));
  }

  @Override
  public NodesUnderTest buildForProcesses(UserProgram program) throws IOException {
    if (program.isSource()) {
      return new Nodes(compile(program), true, false);
    }
    if (program.path().equals(Path.of("sh"))) {
      UserError.throwUnless(!program.arguments().isEmpty(), "the interpreter needs a script");
      return new Nodes("reads:" + program.arguments().get(0), false, false);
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
    started.add(nodes.text);
    String number = Course.numberOf(part);
    tests.add(number + (nodes.isSimulated ? " simulated" : " real"));
    if (nodes.isSimulated && nodes.text.contains("STORM")) {
      throw new CannotSimulateException("a message storm");
    }
    String text = withFilesRead(nodes.text, new HashSet<>());
    Optional<PlatformDoubt> doubt = nodes.isSimulated ? doubtAbout(text) : Optional.empty();
    boolean crashes =
        (!nodes.isSimulated && text.contains("CRASH")) || text.contains("dies:" + number.charAt(0));
    boolean fails = text.contains("BUG") || crashes || doubt.isPresent();
    if (text.contains("solves:" + number + " ") && !fails) {
      passes.add(number + " " + spec.program().name());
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

  private String withFilesRead(String text, Set<String> read) throws IOException {
    StringBuilder whole = new StringBuilder(text + " ");
    for (MatchResult file : READ.matcher(text).results().toList()) {
      if (read.add(file.group(1))) {
        whole.append(withFilesRead(readIfExists(file.group(1)), read));
      }
    }
    return whole.toString();
  }

  private static Optional<PlatformDoubt> doubtAbout(String text) {
    return text.contains("USIZE") || text.contains("RARE")
        ? Optional.of(new PlatformDoubt("usize has 32 bits", text.contains("USIZE")))
        : Optional.empty();
  }

  @Override
  public Reactions probe(NodesUnderTest built, List<Part> parts) throws IOException {
    tests.add("probe");
    started.add(((Nodes) built).text);
    String text = withFilesRead(((Nodes) built).text, new HashSet<>());
    if (text.contains("LIBRARY")) {
      throw new EOFException();
    }
    return new Reactions(partsIn(text, "solves:", parts), partsIn(text, "dies:", parts));
  }

  private static List<Part> partsIn(String text, String word, List<Part> parts) {
    return parts.stream().filter(part -> text.contains(word + part.name().charAt(0))).toList();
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
  public void finished(PartStatus status, boolean isOnlyPart) {}

  @Override
  public void beforeRetest(CheckResult partInProgress) {
    earlyFailures.add(partInProgress);
  }
}
