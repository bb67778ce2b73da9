package dev.glomers.check.selection;

import dev.glomers.check.guess.Prober;
import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult.Failed;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.PartResult.Untested;
import dev.glomers.check.ladder.PartTester;
import dev.glomers.check.ladder.PlatformDoubt;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.injection.resolution.InjectionException;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.Refusals;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.nodes.MisnamedProgram;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.nodes.SimulatedBeans;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/**
 * Builds a program and tests it: in the simulator if that is possible, and otherwise as real
 * processes. A problem with the toolchain, the simulator or the machine is never a failure of the
 * program, and gives the result {@link Untested}. One thread at a time may use an instance.
 */
final class BuildPipeline implements Prober, AutoCloseable {
  /** Gives the result of a part's built nodes. It must be thread-safe. */
  interface Judge {
    ResultOfBuild judge(NodesUnderTest nodes) throws IOException;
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

  private final Builds builds;
  private final PartTester tester;
  private final Listener listener;
  private final Lookahead<ResultOfBuild> lookahead = new Lookahead<>();
  private final Set<String> reportedObstacles = new HashSet<>();

  BuildPipeline(Builder builder, PartTester tester, Listener listener) {
    this.tester = tester;
    this.listener = listener;
    builds = new Builds(builder);
  }

  ResultOfBuild test(Part part, ProgramSettings settings, Judge judge) {
    try {
      return buildAndTest(part, settings, judge);
    } catch (MisnamedProgram e) {
      return new ResultOfBuild(
          SettingsCorrection.of(e, settings), Origin.THIS_CHECK, Optional.empty());
    } catch (BuildFailure e) {
      return untested(e, e.output());
    } catch (UserError | InjectionException | IOException | UncheckedIOException e) {
      return untested(e, List.of());
    } catch (RuntimeException e) {
      throw Refusals.locateOption(part, e);
    }
  }

  private static ResultOfBuild untested(Exception cause, List<String> buildOutput) {
    Tasks.throwIfCanceled(); // A canceled check kills its tools, and is itself the cause.
    String reason = ErrorReport.userMessage(cause).orElse(cause.toString());
    return new ResultOfBuild(
        new Untested(reason, buildOutput), Origin.THIS_CHECK, Optional.empty());
  }

  private ResultOfBuild buildAndTest(Part part, ProgramSettings settings, Judge judge)
      throws IOException {
    if (!settings.buildCommand().isEmpty()) {
      lookahead.cancel();
      builds.runCommand(settings.root(), settings.buildCommand());
    }
    settings.requireFiles();
    Optional<UserProgram> program = settings.program();
    Attempt<ResultOfBuild> simulated =
        () -> Tasks.await(lookahead.start(part, settings, () -> simulate(part, program, judge)));
    if (program.isEmpty()) {
      return testBeans(part, simulated, judge);
    }
    Attempt<ResultOfBuild> real = () -> judge.judge(builds.forProcesses(program.get()));
    ResultOfBuild tested = preferSimulator(program.get(), simulated, real);
    if (tested.result() instanceof Failed failed && failed.doubt().isPresent()) {
      PlatformDoubt doubt = failed.doubt().get();
      UserError.throwUnless(
          program.get().isSource(),
          "the simulator may have caused the failure (%s), because %s"
              .formatted(failed.failure().headline(), doubt.cause()));
      return confirmNatively(part, failed.failure(), doubt, real).orElse(tested);
    }
    return tested;
  }

  /** Tests a Java challenge, as real processes if it does something that the simulator cannot. */
  private ResultOfBuild testBeans(Part part, Attempt<ResultOfBuild> simulated, Judge judge)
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
    try (NodesUnderTest launcher = builds.beansForProcesses(part)) {
      return judge.judge(launcher);
    }
  }

  /**
   * Lets real processes decide a failure that the simulator may have caused.
   *
   * @return their result, or empty if they fail in the same way, which the simulator explains
   *     better
   */
  private Optional<ResultOfBuild> confirmNatively(
      Part part, Finding failure, PlatformDoubt doubt, Attempt<ResultOfBuild> real)
      throws IOException {
    listener.provisional(part, failure);
    lookahead.cancel();
    ResultOfBuild confirmation = real.run();
    if (confirmation.result() instanceof Failed failed) {
      return failed.failure().kind().equals(failure.kind())
          ? Optional.empty()
          : Optional.of(confirmation);
    }
    if (!doubt.isRefutable() && confirmation.result() instanceof Passed pass) {
      String summary =
          ("in the simulator %s. That is either a bug that the native runs have missed, such as a"
                  + " race, or an effect of the simulator, because %s")
              .formatted(failure.summary(), doubt.cause());
      return Optional.of(
          new ResultOfBuild(
              pass.withWeakness(failure.withSummary(summary)),
              confirmation.origin(),
              confirmation.inputs()));
    }
    listener.notice(
        "using real processes for %s, because the native build does not have the simulated anomaly (%s). The simulator may have caused it, because %s."
            .formatted(part, failure.headline(), doubt.cause()));
    return Optional.of(confirmation);
  }

  /** Starts to simulate a part that the check will probably reach, if that needs no command. */
  void lookAhead(Part part, ProgramSettings settings, Judge judge) {
    Optional<UserProgram> program = settings.program();
    if (settings.buildCommand().isEmpty()
        && program.stream().allMatch(BuildPipeline::maySimulate)) {
      Future<?> unused = lookahead.start(part, settings, () -> simulate(part, program, judge));
    }
  }

  private ResultOfBuild simulate(Part part, Optional<UserProgram> program, Judge judge)
      throws IOException {
    if (program.isPresent()) {
      return judge.judge(builds.forSimulator(program.get()));
    }
    SimulatedBeans beans = new SimulatedBeans();
    // Even a pass would say little about beans that the simulator runs differently.
    List<String> limits = beans.simulation(part, part.tests().get(0)).limitsOfSimulator();
    if (!limits.isEmpty()) {
      throw new CannotSimulateException(limits.get(0));
    }
    return judge.judge(beans);
  }

  @Override
  public void build(UserProgram program) throws IOException {
    preferSimulator(
        program, () -> builds.forSimulator(program), () -> builds.forProcesses(program));
  }

  /**
   * Finds out how a program reacts to the requests of some parts.
   *
   * @throws UserError if the program cannot be built or run
   */
  @Override
  public Reactions probe(UserProgram program, List<Part> parts) throws IOException {
    return preferSimulator(
        program,
        () -> tester.probe(builds.forSimulator(program), parts),
        () -> tester.probe(builds.forProcesses(program), parts));
  }

  /** Gives the programs of some parts a smoke test, and returns the parts that fail. */
  Set<Part> findBroken(Map<Part, ProgramSettings> programs) throws IOException {
    lookahead.cancel();
    Set<Part> broken = new HashSet<>();
    Map<Part, NodesUnderTest> nodes = new HashMap<>();
    for (Map.Entry<Part, ProgramSettings> entry : programs.entrySet()) {
      try {
        nodes.put(entry.getKey(), builds.forProcesses(entry.getValue().program().orElseThrow()));
      } catch (UserError cannotStart) {
        broken.add(entry.getKey()); // The part's test reports the cause.
      }
    }
    broken.addAll(tester.findBroken(nodes));
    return broken;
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
