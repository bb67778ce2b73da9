package dev.glomers.session.nodes;

import dev.glomers.guest.process.StderrFilter;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.TestRunner;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.spec.SavedModule;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The code that runs on each node of a test, built and ready to start. There are three cases:
 *
 * <ul>
 *   <li>{@link SimulatedBeans}: the Java challenge that a part's configuration selects;
 *   <li>{@link SimulatedModule}: a user's Go or Rust program, as WebAssembly;
 *   <li>{@link RealProcesses}: any executable, on the real clock.
 * </ul>
 *
 * <p>Several threads may run tests at the same time. Closing the nodes frees their resources.
 */
public interface NodesUnderTest extends AutoCloseable {
  /** Returns the hash of the compiler's output, or empty if Glomers has not compiled the nodes. */
  Optional<String> buildHash();

  /** Returns a runner for short tests of a part, which adjusts the simulation of each test. */
  TestRunner runner(Part part, UnaryOperator<Simulation> adjustment);

  Budget budget();

  /** Starts one node, sends it nothing, and returns whether it soon exits by itself. */
  default boolean exitsWithoutInput() throws IOException {
    return false;
  }

  /** Returns whether real processes can be built to take over from these nodes. */
  default boolean canBeBuiltNatively() {
    return false;
  }

  /** Selects the names of the environment variables that the nodes may ask for. */
  default Predicate<String> relevantVariables() {
    return name -> true;
  }

  /** Returns whether the faults {@code preemption} and {@code interleaving} are available. */
  default boolean canBePreempted() {
    return false;
  }

  /** Returns why nodes of a kind that can usually be preempted cannot be. */
  default Optional<String> preemptionObstacle() {
    return Optional.empty();
  }

  @Override
  default void close() {}

  /** Nodes that run on the real clock, where no run can be repeated exactly. */
  interface Real extends NodesUnderTest {
    /** Returns a runner of these nodes that adjusts the simulation of each test. */
    TestRunner runner(UnaryOperator<Simulation> adjustment, StderrFilter stderr);

    @Override
    default TestRunner runner(Part part, UnaryOperator<Simulation> adjustment) {
      return runner(adjustment, StderrFilter.NONE);
    }

    @Override
    default Budget budget() {
      return Budget.OF_PROCESSES;
    }
  }

  /** Nodes that run in the simulator, where the same build and seed always give the same run. */
  interface Simulated extends NodesUnderTest {
    Simulation simulation(Part part, OfficialTest test);

    /** A storm must end a test before the simulator gives up, and real processes take over. */
    @Override
    default TestRunner runner(Part part, UnaryOperator<Simulation> adjustment) {
      return (test, seed, trace) ->
          adjustment
              .apply(simulation(part, test))
              .limitingEventsPerSecond(budget().stormLimit())
              .run(seed, trace);
    }

    @Override
    default Budget budget() {
      return Budget.OF_BEANS;
    }

    /** Estimates the Java heap that one run of a test needs. */
    default MemoryEstimate memory(Part part, OfficialTest test) {
      return MemoryEstimate.ofTester(test);
    }

    /**
     * Returns the faults from which swarm testing draws unless the user names the faults. A correct
     * solution need not tolerate more than the faults of the official tests.
     */
    default List<String> toleratedFaults(Part part) {
      return part.tests().stream().flatMap(test -> test.nemesis().stream()).distinct().toList();
    }

    /** Returns whether swarm testing draws bursts and large values for these nodes. */
    default boolean toleratesHeavyLoad(Part part) {
      return false;
    }

    /** Returns the module that a saved failure has to record, if the nodes are a module. */
    default Optional<SavedModule> toSaved() {
      return Optional.empty();
    }

    @Override
    default Optional<String> buildHash() {
      return toSaved().map(SavedModule::sha256);
    }
  }
}
