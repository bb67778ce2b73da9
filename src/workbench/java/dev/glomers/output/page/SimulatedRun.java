package dev.glomers.output.page;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.simulation.limits.SizeLimits;
import dev.glomers.spec.FormerDefaults;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.error.InvalidSettingException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A simulated run that is fully determined by its {@link RunAddress}, and can be streamed to the
 * visualizer. Both the local server and the simulator in the browser use this class, so they
 * produce the same events for the same address.
 *
 * @param spec the test that the address describes
 * @param part the part, with the properties of the spec
 * @param fromNanos the time of the first event to send; the visualizer already has earlier events
 * @param module the user's module if the nodes run it, or null if they run a Java solution
 */
public record SimulatedRun(
    TestSpec spec, Part part, Simulation simulation, long fromNanos, @Nullable ModuleView module) {
  /**
   * Validates an address and prepares the run that it describes.
   *
   * @param partByName looks up a part by its full name or its number
   * @throws RuntimeException if the address is invalid; the message names the offending parameter
   */
  public static SimulatedRun of(RunAddress address, Function<String, Part> partByName) {
    return of(address, partByName, null);
  }

  /**
   * Prepares a run as {@link #of(RunAddress, Function)} does, on a server that may have a module.
   *
   * @param servedModule runs as the nodes if the address asks for a module
   */
  public static SimulatedRun of(
      RunAddress address, Function<String, Part> partByName, @Nullable ModuleView servedModule) {
    if (address.needsModule() && servedModule == null) {
      throw new InvalidSettingException(
          "--go, --cargo or --bin is missing: this run is of your own node, so glomers watch needs that node");
    }
    ModuleView module = address.needsModule() ? servedModule : null;
    Part unchanged = partByName.apply(address.part());
    TestSpec stored = address.toSpec(unchanged::declares);
    TestSpec spec = FormerDefaults.restore(stored, address.version(), unchanged, module == null);
    Part part = unchanged.with(spec.properties());
    if (module == null && !address.bean().isEmpty()) {
      WhoseNodes.requireOwnChallenge(part, address.bean());
    }
    if (part.lacksSelectedSolution()) {
      throw new InvalidSettingException("--solution: " + part.name() + " has no textbook solution");
    }
    OfficialTest test = spec.applyOptionsTo(part.tests().get(0));
    Simulation simulation;
    if (module == null) {
      simulation = Simulation.of(part, test);
      SizeLimits.requireFeasible(test, MemoryEstimate.ofTesterAndNodes(part, test));
    } else {
      simulation = module.simulationOf().apply(test, address.variation());
    }
    SimulatedRun run =
        new SimulatedRun(
            spec, part, spec.addInterventionsTo(simulation), address.fromNanos(), module);
    // Some invalid settings are detected only when the nodes are created. A run of zero length
    // reports them here, before any event has been sent.
    run.simulation.testing(startingAtOnce(test)).until(0).run(run.seed());
    return run;
  }

  public long seed() {
    return spec.seed().getAsLong();
  }

  /**
   * Returns whether the part's performance limits apply. The visualizer selects a part's second
   * official test through options, so an address with options may still be official.
   */
  public boolean official() {
    return spec.interventions().isEmpty()
        && part.tests().stream()
            .map(SimulatedRun::startingAtOnce)
            .anyMatch(startingAtOnce(simulation.test())::equals);
  }

  private static OfficialTest startingAtOnce(OfficialTest test) {
    return test.but().with(TestOption.STARTUP, 0).build();
  }

  /** Returns the part's name and the seed. */
  public String title() {
    return RunSummary.titleOf(part, seed());
  }

  /** Returns the performance limits that apply to this run. */
  public Figures limits() {
    return official() ? part.limit() : Figures.NONE;
  }

  /**
   * Runs the simulation and streams its events and its result. If the run fails, this method also
   * sends its diagram, without source lines, and the moments at which the checker first detects its
   * anomalies.
   *
   * @return the finished run if it has failed
   */
  public Optional<Run> streamTo(EventSink sink) {
    VisualizerTrace trace = new VisualizerTrace(fromNanos, sink);
    trace.sendSetting(part, simulation.test(), seed(), "", RunAddress.of(spec).toString(), module);
    Run run = simulation.run(seed(), trace);
    RunSummary summary = summarize(run);
    if (!summary.passed()) {
      // Only a failure needs a transcript of all messages, so the run is repeated to record it.
      Transcript transcript = new Transcript();
      summary = summarize(simulation.run(seed(), transcript));
      summary
          .drawFailure(transcript)
          .ifPresent(diagram -> sink.sendDiagram(diagram, /* isOfAnotherRun= */ false));
    }
    trace.sendResult(summary);
    FirstDetection.findAll(simulation, run, sink::keepAlive).forEach(trace::sendDetection);
    return summary.passed() ? Optional.empty() : Optional.of(run);
  }

  private RunSummary summarize(Run run) {
    Figures goal = module == null ? part.goal() : Figures.NONE;
    return new RunSummary(part, official(), goal, /* excuse= */ Optional.empty(), run);
  }
}
