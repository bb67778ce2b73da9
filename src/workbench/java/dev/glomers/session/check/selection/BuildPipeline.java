package dev.glomers.session.check.selection;

import dev.glomers.guest.rust.RustModule;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.check.ladder.Finding;
import dev.glomers.session.check.ladder.PartResult.Failed;
import dev.glomers.session.check.ladder.PartResult.Passed;
import dev.glomers.session.check.ladder.PartResult.Untested;
import dev.glomers.session.check.ladder.PartTester;
import dev.glomers.session.check.ladder.PlatformDoubt;
import dev.glomers.session.check.selection.PartStatus.Origin;
import dev.glomers.session.nodes.MisnamedProgram;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.nodes.SimulatedBeans;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.simulation.injection.resolution.InjectionException;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Builds a program and tests it: in the simulator if that is possible, and otherwise as real
 * processes. A problem with the toolchain, the simulator or the machine is never a failure of the
 * program, and gives the result {@link Untested}. One thread at a time may use an instance.
 */
final class BuildPipeline implements AutoCloseable {
  /**
   * Finds a remembered pass that makes the tests of a build unnecessary. It must be thread-safe.
   */
  interface PassFinder {
    PassFinder NONE = (part, buildHash) -> Optional.empty();

    Optional<ResultOfBuild> findPassOfBuild(Part part, String buildHash);
  }

  /** Receives what the user should see before a part has its result. */
  interface Listener {
    void notice(String text);

    /** Receives a simulated failure that real processes have yet to confirm. */
    default void provisional(Part part, Finding finding) {}
  }

  /** Something that is done with a program, either in the simulator or as real processes. */
  private interface Attempt<T> {
    T run() throws IOException;
  }

  private final TestSpec spec;
  private final Builds builds;
  private final PartTester tester;
  private final Listener listener;
  private final Lookahead<ResultOfBuild> lookahead = new Lookahead<>();
  private final Set<String> reportedObstacles = new HashSet<>();

  /**
   * Creates the pipeline of one check.
   *
   * @param spec holds the properties of the command line
   */
  BuildPipeline(TestSpec spec, Builder builder, PartTester tester, Listener listener) {
    this.spec = spec;
    this.tester = tester;
    this.listener = listener;
    builds = new Builds(builder);
  }

  ResultOfBuild test(Part part, ProgramSettings settings, PassFinder passes) {
    try {
      return buildAndTest(part, settings, passes);
    } catch (MisnamedProgram e) {
      return new ResultOfBuild(
          SettingsCorrection.of(e, settings), Origin.THIS_CHECK, Optional.empty());
    } catch (BuildFailure e) {
      return untested(e, e.output());
    } catch (UserError | InjectionException | IOException | UncheckedIOException e) {
      return untested(e, List.of());
    }
  }

  private static ResultOfBuild untested(Exception cause, List<String> buildOutput) {
    Tasks.throwIfCanceled(); // A canceled check kills its tools, and is itself the cause.
    String reason = ErrorReport.userMessage(cause).orElse(cause.toString());
    return new ResultOfBuild(
        new Untested(reason, buildOutput), Origin.THIS_CHECK, Optional.empty());
  }

  private ResultOfBuild buildAndTest(Part part, ProgramSettings settings, PassFinder passes)
      throws IOException {
    if (!settings.buildCommand().isEmpty()) {
      lookahead.cancel();
      builds.runCommand(settings.root(), settings.buildCommand());
    }
    settings.requireFiles();
    Optional<UserProgram> program = settings.program();
    Attempt<ResultOfBuild> simulated =
        () -> lookahead.await(part, () -> simulate(part, program, passes));
    if (program.isEmpty()) {
      return testBeans(part, simulated, passes);
    }
    Attempt<ResultOfBuild> real =
        () -> runTests(part, program, builds.forProcesses(program.get()), passes);
    ResultOfBuild tested = preferSimulator(program.get(), simulated, real);
    if (tested.result() instanceof Failed failed && failed.doubt() != PlatformDoubt.NONE) {
      return confirmNatively(part, failed, real).orElse(tested);
    }
    return tested;
  }

  /** Tests a Java challenge, as real processes if it does something that the simulator cannot. */
  private ResultOfBuild testBeans(Part part, Attempt<ResultOfBuild> simulated, PassFinder passes)
      throws IOException {
    String limit;
    try {
      return simulated.run();
    } catch (CannotSimulateException e) {
      limit = e.reason();
    } catch (InjectionException e) {
      if (!e.isLimitOfSimulator()) {
        throw e;
      }
      limit = e.problem();
    }
    reportOnce(
        "using real processes, which are slower and allow no search, replay or source lines, because "
            + limit);
    lookahead.cancel();
    return runTests(part, Optional.empty(), builds.beansForProcesses(part), passes);
  }

  /**
   * Lets real processes decide a failure that WebAssembly may have caused.
   *
   * @return their result, or empty if they fail in the same way, which the simulator explains
   *     better
   */
  private Optional<ResultOfBuild> confirmNatively(
      Part part, Failed simulated, Attempt<ResultOfBuild> real) throws IOException {
    Finding failure = simulated.failure();
    listener.provisional(part, failure);
    lookahead.cancel();
    ResultOfBuild confirmation = real.run();
    if (confirmation.result() instanceof Failed failed) {
      return failed.failure().kind().equals(failure.kind())
          ? Optional.empty()
          : Optional.of(confirmation);
    }
    if (simulated.doubt() == PlatformDoubt.LASTING
        && confirmation.result() instanceof Passed pass) {
      String summary =
          ("in the simulator %s. That is either a bug that the native runs have missed, such as a"
                  + " race, or an effect of WebAssembly, where usize has only 32 bits")
              .formatted(failure.summary());
      return Optional.of(
          new ResultOfBuild(
              pass.withWeakness(failure.withSummary(summary)),
              confirmation.origin(),
              confirmation.buildHash()));
    }
    listener.notice(
        "using real processes for %s, because the native build does not have the simulated anomaly (%s). %s"
            .formatted(part, failure.headline(), RustModule.DIFFERENCES));
    return Optional.of(confirmation);
  }

  /** Starts to simulate a part that the check will probably reach, if that needs no command. */
  void lookAhead(Part part, ProgramSettings settings, PassFinder passes) {
    Optional<UserProgram> program = settings.program();
    if (settings.buildCommand().isEmpty()
        && program.stream().allMatch(BuildPipeline::maySimulate)) {
      lookahead.start(part, () -> simulate(part, program, passes));
    }
  }

  private ResultOfBuild simulate(Part part, Optional<UserProgram> program, PassFinder passes)
      throws IOException {
    if (program.isPresent()) {
      return runTests(part, program, builds.forSimulator(program.get()), passes);
    }
    SimulatedBeans beans = new SimulatedBeans();
    // Even a pass would say little about beans that the simulator runs differently.
    List<String> limits = beans.simulation(part, part.tests().get(0)).limitsOfSimulator();
    if (!limits.isEmpty()) {
      throw new CannotSimulateException(limits.get(0));
    }
    return runTests(part, program, beans, passes);
  }

  private ResultOfBuild runTests(
      Part part, Optional<UserProgram> program, NodesUnderTest nodes, PassFinder passes)
      throws IOException {
    List<String> arguments = program.map(UserProgram::arguments).orElse(List.of());
    Optional<String> buildHash = nodes.buildHash().map(hash -> hash + ShellWords.join(arguments));
    Optional<ResultOfBuild> remembered =
        buildHash.flatMap(hash -> passes.findPassOfBuild(part, hash));
    if (remembered.isPresent()) {
      return remembered.get();
    }
    TestSpec ofPart = spec.but().part(part.name()).program(program.orElse(null)).build();
    return new ResultOfBuild(tester.test(ofPart, part, nodes), Origin.THIS_CHECK, buildHash);
  }

  /**
   * Returns those of some parts whose requests a program answers.
   *
   * @throws UserError if the program cannot be built or run
   */
  List<Part> probe(UserProgram program, List<Part> parts) throws IOException {
    return preferSimulator(
        program,
        () -> tester.probe(builds.forSimulator(program), parts),
        () -> tester.probe(builds.forProcesses(program), parts));
  }

  /** Builds a program, and throws a {@link UserError} unless it can be started. */
  void requireRunnable(UserProgram program) throws IOException {
    preferSimulator(
        program, () -> builds.forSimulator(program), () -> builds.forProcesses(program));
  }

  private static boolean maySimulate(UserProgram program) {
    return program.isSource() || program.path().toString().endsWith(".wasm");
  }

  private <T> T preferSimulator(UserProgram program, Attempt<T> simulated, Attempt<T> real)
      throws IOException {
    if (maySimulate(program)) {
      try {
        return simulated.run();
      } catch (UserError obstacle) {
        if (!program.isSource()) {
          throw obstacle;
        }
        // If the source has a mistake, this build fails too, and only its messages matter.
        builds.forProcesses(program);
        reportObstacle(program, obstacle);
      }
    }
    // Real processes need the cores for themselves, or they would miss their deadlines.
    lookahead.cancel();
    return real.run();
  }

  private void reportObstacle(UserProgram program, UserError obstacle) {
    String reason = String.valueOf(obstacle.getMessage());
    if (obstacle instanceof BuildFailure) {
      String command = ReplayCommand.format(TestSpec.of("1").program(program).build());
      reason =
          "the program does not build for WebAssembly\n"
              + String.join("\n", CommandLayout.labeled("to see why:", command, Layout.current()));
    } else if (obstacle instanceof CannotSimulateException noVerdict) {
      reason = "the simulator has no verdict: " + noVerdict.reason();
    }
    reportOnce("using real processes, which is slower, because " + reason);
  }

  private void reportOnce(String obstacle) {
    if (reportedObstacles.add(obstacle)) {
      listener.notice(obstacle);
    }
  }

  /** Frees the builds of all programs but these. */
  void keepOnly(List<ProgramSettings> needed) {
    List<UserProgram> programs = needed.stream().flatMap(each -> each.program().stream()).toList();
    builds.closeUnless(programs::contains);
  }

  /** Ends all work. The order matters, because a thread of the lookahead may still be at work. */
  @Override
  public void close() {
    builds.close(); // A module that computes without end stops only with its engine.
    lookahead.cancel();
    builds.close(); // A build may have finished in the meantime.
  }
}
