package dev.glomers.session;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Runs tests against one node implementation. Implementations must be thread-safe. */
public interface TestRunner {
  Run run(OfficialTest test, long seed, Trace trace) throws IOException;

  /** Creates runners of the same nodes that adjust the simulation of each test. */
  interface Factory {
    TestRunner runner(UnaryOperator<Simulation> adjustment);
  }
}
