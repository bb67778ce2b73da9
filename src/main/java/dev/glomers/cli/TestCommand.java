package dev.glomers.cli;

import dev.glomers.cli.sweep.Progress;
import dev.glomers.cli.sweep.Sweep;
import dev.glomers.cli.sweep.SweepLine;
import dev.glomers.cli.sweep.TestCase;
import dev.glomers.cli.sweep.TestText;
import dev.glomers.cli.sweep.UserError;
import dev.glomers.cli.test.FailedTest;
import dev.glomers.cli.test.Program;
import dev.glomers.cli.test.Repertoire;
import dev.glomers.cli.test.Stages;
import dev.glomers.limits.SizeLimits;
import dev.glomers.page.LiveRun;
import dev.glomers.page.Page;
import dev.glomers.page.Recording;
import dev.glomers.page.WatchServer;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.processes.ProcessPlatform;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.cause.Cause;
import dev.glomers.simulation.cause.Causes;
import dev.glomers.simulation.cause.Transcript;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Operation;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Tests any program, as processes on the real clock. Maelstrom's options mean the same here, except
 * for the hidden ones: those that change only the form of its log are ignored, and those that name
 * the nodes or let them outlive the test are refused.
 */
@Command(
    name = "test",
    description =
        "Test any program that speaks Maelstrom's protocol, by Maelstrom's command line: processes"
            + " on the real clock, and the simulation's network, clients, faults and checks.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  glomers test -w broadcast --bin ./my-node --node-count 5 --time-limit 20 --rate 10",
      "  glomers test 3d --bin ./my-node",
      "  glomers test 3 --bin ./my-node",
      "  glomers test -w g-set --bin ./my-node --nemesis partition,kill --report report.html",
      "  glomers test -w echo --bin python3 -- /home/me/echo.py",
    })
final class TestCommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "<name>",
      description = "A workload with Maelstrom's defaults, instead of a part.")
  @Nullable String workload;

  @Parameters(
      arity = "0..*",
      paramLabel = "<part|word>",
      completionCandidates = PartArgument.Names.class,
      description =
          "Without -w, the part whose official test to run, such as 3d; a challenge, such as 3,"
              + " whose parts run until one fails; or all, which with --bin are the parts that the"
              + " program answers. Then, after --, the arguments of the program.")
  List<String> words = new ArrayList<>();

  @Option(
      names = "--bin",
      paramLabel = "<file>",
      description =
          "The program: a file, or a name on the PATH (default: this application's node of the"
              + " part).")
  @Nullable Path bin;

  @Mixin TestOptions options;

  @Option(
      names = "--log-stderr",
      description = "Pass on the nodes' stderr, each line with its node's name.")
  boolean logStderr;

  @Option(
      names = "--log-net-send",
      description = "Print each message on stderr, as in --trace, when it is sent.")
  boolean logNetSend;

  @Option(
      names = "--log-net-recv",
      description = "Print each message's id on stderr when its receiver gets it.")
  boolean logNetRecv;

  @Option(
      names = "--test-count",
      paramLabel = "<n>",
      defaultValue = "1",
      description =
          "How often to run a test, unless it fails earlier (default: ${DEFAULT-VALUE}). Files"
              + " show the last run.")
  int testCount;

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      description =
          "Draws the operations and the faults (default: a new one each time). The seed does not"
              + " determine the timing.")
  @Nullable Long seed;

  @Option(
      names = "--shrink",
      paramLabel = "<time>",
      converter = SweepOptions.Time.class,
      description =
          "About how long to look for a smaller test that fails in the same way (default: 60s; with"
              + " --json or --watch, 0s).")
  @Nullable Duration shrink;

  @Option(
      names = "--watch",
      description =
          "Print the address of a page that shows the run live. Kill nodes and cut links there by a"
              + " click. It stays open until Ctrl-C.")
  boolean watch;

  @Mixin ListenOptions listenOptions;

  @Mixin OutputFiles files;

  @Option(names = "--json", description = "Print one JSON object for each run, not a table.")
  boolean json;

  @Option(
      names = {"--no-ssh", "--strict-host-key-checking", "--logging-json"},
      hidden = true)
  boolean[] ignored = {};

  @Option(
      names = {"--username", "--password", "--ssh-private-key"},
      hidden = true)
  List<String> ignoredWords = List.of();

  @Option(
      names = {"-n", "--node", "--nodes", "--nodes-file"},
      hidden = true)
  List<String> names = List.of();

  @Option(names = "--leave-db-running", hidden = true)
  boolean leaving;

  /** Whether all tests ran: after a failed run without operations, no node has even started. */
  private boolean ran = true;

  private final LiveRun live = new LiveRun();

  /** The first failure of which a smaller test would show more. */
  private @Nullable FailedTest failed;

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    requireFit();
    if (!watch) {
      return test();
    }
    try (WatchServer page = listenOptions.listen(Page.live(), live)) {
      System.err.println("glomers: " + page.address());
      int status = test();
      System.err.println("glomers: the page stays open until Ctrl-C: " + page.address());
      Quarkus.waitForExit();
      return status;
    }
  }

  private int test() throws IOException, InterruptedException, ExecutionException {
    List<Part> stages = workload == null ? Stages.of(words.get(0), Parts.find()) : List.of();
    List<Sweep> sweeps = new ArrayList<>();
    for (Part part : stages.isEmpty() ? parts() : stages) {
      Program program = program(part);
      for (TestCase testCase : TestCase.of(part, options::changed)) {
        if (stages.isEmpty() || sweeps.stream().allMatch(Sweep::passed)) {
          sweeps.add(sweep(testCase, program, testCase.suffix(isAll() || !stages.isEmpty())));
        }
      }
    }
    PrintWriter out = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    if (!json) {
      Sweep.tell(sweeps, spec.commandLine());
      if (!stages.isEmpty()) {
        Stages.tell(stages, sweeps, out);
      }
    }
    Duration budget = shrink != null ? shrink : Duration.ofSeconds(json || watch ? 0 : 60);
    if (failed != null && !budget.isZero() && !options.has(TestOption.FAULTS)) {
      failed.shrink(budget, this::again, out);
    }
    out.flush();
    boolean done = ran && !files.failed;
    return !done ? Main.FAILURE : sweeps.stream().allMatch(Sweep::passed) ? 0 : 1;
  }

  private void requireFit() {
    files.requireDirectories();
    for (String word : words) {
      UserError.unless(
          !word.matches("[\u2010-\u2015\u2212].*"), word + ": type hyphens, this is another dash");
    }
    UserError.unless(
        names.isEmpty(), "nodes are n0, n1 and so on: give --node-count, not their names");
    UserError.unless(!leaving, "--leave-db-running: no process outlives a test");
    UserError.unless(watch || !listenOptions.isGiven(), "--host and --port need --watch");
    UserError.unless(testCount > 0, "--test-count must be more than 0");
    UserError.unless(workload != null || !words.isEmpty(), "give a part, or a workload by -w");
    if (bin == null && !arguments().isEmpty()) {
      throw new UserError("did you mean --bin " + arguments().get(0) + "?");
    }
    UserError.unless(bin != null || workload == null, "--bin must name the program to test");
  }

  private boolean isAll() {
    return workload == null && words.get(0).equals("all");
  }

  private List<Part> parts() throws IOException, InterruptedException, ExecutionException {
    if (workload != null) {
      return List.of(Parts.find().ofWorkload(workload));
    }
    List<Part> parts = PartArgument.named(words.get(0));
    if (!isAll() || bin == null) {
      return parts;
    }
    List<Part> answered = Repertoire.of(program(parts.get(0)), parts);
    if (answered.isEmpty()) {
      System.err.println("glomers: " + bin + " answers no workload; the first part shows why");
      return parts.subList(0, 1);
    }
    String names = answered.stream().map(Part::name).collect(Collectors.joining(", "));
    System.err.println("glomers: testing only what " + bin + " answers: " + names);
    return answered;
  }

  private Program program(Part part) throws IOException {
    return Program.named(bin == null ? Parts.find().launcher(part.name()) : bin, arguments());
  }

  private Sweep sweep(TestCase testCase, Program program, String suffix)
      throws IOException, InterruptedException {
    SizeLimits.requireFeasible(testCase.test());
    long first = seed == null ? ThreadLocalRandom.current().nextLong(1_000_000) : seed;
    String given = options.given();
    Sweep sweep = new Sweep(testCase, each -> again(testCase.part(), given, each), given.isEmpty());
    while (sweep.runs() < testCount && sweep.passed()) {
      run(sweep, program, suffix, first + sweep.runs());
    }
    return sweep;
  }

  private List<String> arguments() {
    return workload == null ? words.subList(1, words.size()) : words;
  }

  private void run(Sweep sweep, Program program, String suffix, long drawn) throws IOException {
    TestCase testCase = sweep.testCase();
    Transcript transcript = new Transcript();
    Recording watched = sweep.recording(drawn);
    live.show(watched);
    Run run;
    try (ProcessPlatform platform = program.platform(logStderr);
        Progress progress = new Progress(testCase.name(), testCase.test().timeLimit())) {
      Simulation simulation = Simulation.of(testCase.test(), platform).directed(live::direct);
      Trace told = Trace.all(telling(progress), transcript, watch ? watched.trace() : Trace.NONE);
      run = files.run(sweep, drawn, suffix, file -> simulation.run(drawn, Trace.all(told, file)));
      if (watch) {
        watched.end(run, sweep.official());
      }
    }
    sweep.add(run.withoutHistory());
    List<Cause> causes = sweep.findCauses(run, transcript);
    if (failed == null && !causes.isEmpty() && !Causes.isPlain(causes.get(0))) {
      failed = new FailedTest(testCase, program, run, causes.get(0));
    }
    ran &= run.operations() > 0 || run.valid();
    if (json) {
      spec.commandLine().getOut().println(SweepLine.of(sweep, run));
      spec.commandLine().getOut().flush();
    }
  }

  /** Prints on stderr how far a run is, and the messages if they are asked for. */
  private Trace telling(Progress progress) {
    Trace lines = new JsonLinesTrace(System.err::println);
    return new Trace() {
      @Override
      public void invoked(long timeNanos, Operation operation) {
        progress.show(timeNanos / 1_000_000_000, "");
      }

      @Override
      public void sent(long timeNanos, Packet packet) {
        if (logNetSend) {
          lines.sent(timeNanos, packet);
        }
      }

      @Override
      public void delivered(long timeNanos, Packet packet) {
        if (logNetRecv) {
          lines.delivered(timeNanos, packet);
        }
      }
    };
  }

  /** The command that repeats a seed. */
  private String again(Part part, String changes, long seed) {
    StringBuilder again = new StringBuilder("glomers test ");
    again.append(workload == null ? part.name() : "-w " + workload);
    if (bin != null) {
      again.append(" --bin ").append(TestText.quoted(bin.toString()));
    }
    again.append(changes).append(" --seed ").append(seed);
    again.append(arguments().isEmpty() ? "" : " --");
    arguments().forEach(argument -> again.append(' ').append(TestText.quoted(argument)));
    return again.toString();
  }
}
