package dev.glomers.output.page;

import dev.glomers.explanation.Transcript;
import dev.glomers.limits.SizeLimits;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.LatencyDistribution;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A simulated run that is fully determined by its {@link RunAddress}, and can be streamed to the
 * visualizer. Both the local server and the simulator in the browser use this class, so they
 * produce the same events for the same address.
 *
 * @param official whether the run is the unchanged official test, without interventions, so that
 *     the part's performance limits apply
 * @param fromNanos the time of the first event to send; the visualizer already has earlier events
 * @param module the user's module if the nodes run it, or null if they run a Java solution
 */
public record SimulatedRun(
    Part part,
    Simulation simulation,
    long seed,
    boolean official,
    long fromNanos,
    @Nullable ModuleView module) {
  /** The parameters of an address that are neither test options nor properties. */
  private static final List<String> RESERVED_PARAMETERS =
      List.of(
          "part",
          RunAddress.SOLUTION,
          RunAddress.MODULE,
          RunAddress.VARIATION,
          "v",
          "seed",
          "do",
          "at",
          "follow",
          "from");

  private static final String PROPERTY_PREFIX = "glomers.";

  /** Creates the run of a Java solution. */
  public SimulatedRun(
      Part part, Simulation simulation, long seed, boolean official, long fromNanos) {
    this(part, simulation, seed, official, fromNanos, null);
  }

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
    boolean needsModule = !address.get(RunAddress.MODULE).isEmpty();
    if (needsModule && servedModule == null) {
      throw new IllegalArgumentException(
          "--go or --bin is missing: this run is of your own node, so glomers watch needs that node");
    }
    ModuleView module = needsModule ? servedModule : null;
    Part unchanged = partByName.apply(address.get("part"));
    Map<String, String> properties = properties(address, unchanged);
    Map<String, String> options = testOptions(address);
    options.keySet().removeAll(properties.keySet());
    Part part = unchanged.with(properties);
    if (part.lacksSelectedSolution()) {
      throw new IllegalArgumentException(
          "--solution: " + part.name() + " has no textbook solution");
    }
    List<OfficialTest> officialTests = part.tests();
    OfficialTest.Builder test = officialTests.get(0).but();
    options.forEach((name, text) -> test.read(TestOption.named(name), text));
    Simulation simulation;
    if (module == null) {
      simulation = Simulation.of(part, test.build());
      SizeLimits.requireFeasible(part, simulation.test());
    } else {
      int variation = (int) longParameter(address, RunAddress.VARIATION, 0);
      simulation = module.simulationOf().apply(test.build(), variation);
    }

    List<String> interventions = address.values("do");
    try {
      simulation = simulation.with(interventions.stream().map(Intervention::parse).toList());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--do: " + e.getMessage(), e);
    }
    boolean official = interventions.isEmpty() && officialTests.contains(simulation.test());
    long seed = longParameter(address, "seed", 1);
    // Some invalid settings are detected only when the nodes are created. A run of zero length
    // reports them here, before any event has been sent.
    simulation.until(0).run(seed);
    return new SimulatedRun(
        part, simulation, seed, official, longParameter(address, "from", 0), module);
  }

  /** An address may set the application's own properties, but not those of Quarkus. */
  private static Map<String, String> properties(RunAddress address, Part part) {
    Map<String, String> properties = new TreeMap<>();
    for (String name : address.names()) {
      if (name.startsWith(PROPERTY_PREFIX) || (!isOptionOrReserved(name) && part.declares(name))) {
        properties.put(name, address.get(name));
      }
    }
    if (!address.get(RunAddress.SOLUTION).isEmpty()) {
      properties.put(Solution.PROPERTY, address.get(RunAddress.SOLUTION));
    }
    return properties;
  }

  private static boolean isOptionOrReserved(String name) {
    return RESERVED_PARAMETERS.contains(name)
        || TestOption.ALL.stream().anyMatch(option -> option.name().equals(name));
  }

  private static Map<String, String> testOptions(RunAddress address) {
    Map<String, String> options = new TreeMap<>();
    for (String name : address.names()) {
      if (!RESERVED_PARAMETERS.contains(name)) {
        options.put(name, address.get(name));
      }
    }
    if (options.containsKey(TestOption.NODE_COUNT.name())) {
      options.remove(TestOption.NODES.name()); // The count overrides the names, as in Maelstrom.
    }
    long formatVersion = longParameter(address, "v", 1);
    if (formatVersion < 2) {
      // In version 1, "exponential" names a different random generator. Selecting that generator
      // makes an old link reproduce the same run.
      options.computeIfPresent(
          "latency-dist", (unused, kind) -> LatencyDistribution.nameFromVersion1(kind));
    }
    return options;
  }

  private static long longParameter(RunAddress address, String name, long defaultValue) {
    try {
      return address.values(name).isEmpty() ? defaultValue : Long.parseLong(address.get(name));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("--" + name + ": not a number: " + address.get(name), e);
    }
  }

  /** Returns the part's name and the seed. */
  public String title() {
    return RunSummary.titleOf(part, seed);
  }

  /** Returns the performance limits that apply to this run. */
  public Figures limits() {
    return official ? part.limit() : Figures.NONE;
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
    trace.sendSetting(part, simulation.test(), seed, "", module);
    Run run = simulation.run(seed, trace);
    RunSummary summary = new RunSummary(part, official, run);
    if (!summary.passed()) {
      // Only a failure needs a transcript of all messages, so the run is repeated to record it.
      Transcript transcript = new Transcript();
      summary = new RunSummary(part, official, simulation.run(seed, transcript));
      summary
          .drawFailure(transcript)
          .ifPresent(diagram -> sink.sendDiagram(diagram, /* isOfAnotherRun= */ false));
    }
    trace.sendResult(summary);
    FirstDetection.findAll(simulation, run, sink::keepAlive).forEach(trace::sendDetection);
    return summary.passed() ? Optional.empty() : Optional.of(run);
  }
}
