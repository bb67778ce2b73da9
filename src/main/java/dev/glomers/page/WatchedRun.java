package dev.glomers.page;

import dev.glomers.limits.SizeLimits;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.cause.Transcript;
import dev.glomers.simulation.network.LatencyDistribution;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A simulated run that an address determines, here as in the browser.
 *
 * @param official whether the part's limits apply
 * @param fromNanos the page knows the events before
 */
public record WatchedRun(
    Part part, Simulation simulation, long seed, boolean official, long fromNanos) {
  private static final List<String> NO_OPTIONS =
      List.of("part", "v", "seed", "do", "at", "follow", "from");

  /**
   * @param parts finds a part by its name
   * @throws RuntimeException naming what does not fit
   */
  public static WatchedRun of(Address address, Function<String, Part> parts) {
    Map<String, String> properties = new TreeMap<>();
    Map<String, String> options = new TreeMap<>();
    for (String name : address.names()) {
      if (!NO_OPTIONS.contains(name)) {
        (name.startsWith("glomers.") ? properties : options).put(name, address.get(name));
      }
    }
    if (number(address, "v", 1) < 2) {
      options.computeIfPresent("latency-dist", (name, kind) -> LatencyDistribution.former(kind));
    }
    Part part = parts.apply(address.get("part")).with(properties);
    List<OfficialTest> tests = part.tests();
    OfficialTest.Builder test = tests.get(0).but();
    options.forEach((name, text) -> test.read(TestOption.named(name), text));
    Simulation simulation = Simulation.of(part, test.build());
    SizeLimits.requireFeasible(part, simulation.test());
    List<String> done = address.all("do");
    try {
      simulation = simulation.with(done.stream().map(Intervention::parse).toList());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--do: " + e.getMessage(), e);
    }
    boolean official = done.isEmpty() && tests.contains(simulation.test());
    long seed = number(address, "seed", 1);
    // Some mistakes show only when the nodes are made.
    simulation.until(0).run(seed);
    return new WatchedRun(part, simulation, seed, official, number(address, "from", 0));
  }

  private static long number(Address address, String name, long standard) {
    try {
      return address.all(name).isEmpty() ? standard : Long.parseLong(address.get(name));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("--" + name + ": not a number: " + address.get(name), e);
    }
  }

  /** Runs the simulation and sends its events and its result, then when anomalies showed first. */
  public void tell(Viewer page) {
    PageTrace events = new PageTrace(fromNanos, page);
    events.setting(part, simulation.test(), seed, "");
    Run run = simulation.run(seed, events);
    Summary summary = new Summary(part, official, run);
    Transcript transcript = new Transcript();
    if (!summary.passed()) {
      summary = new Summary(part, official, simulation.run(seed, transcript));
    }
    events.ended(summary, transcript);
    Discovery.of(simulation, run, () -> page.take("")).forEach(events::found);
  }
}
