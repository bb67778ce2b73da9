package dev.glomers.session.simulate;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.spec.SavedModule;
import dev.glomers.spec.TestCase;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The nodes that {@code glomers simulate} tests: each part's Java solution, or the user's module.
 */
sealed interface SimulatedNodes {
  /** Estimates the Java heap that one run of a test needs with these nodes. */
  MemoryEstimate memory(TestCase testCase);

  Simulation simulation(TestCase testCase);

  /** Returns the faults from which swarm testing draws unless the user names the faults. */
  List<String> toleratedFaults(Part part);

  /** Returns the module that a saved failure has to record, or empty for a Java solution. */
  Optional<SavedModule> toSaved();

  /** The challenges that the configuration of each part selects. */
  record Solutions() implements SimulatedNodes {
    @Override
    public MemoryEstimate memory(TestCase testCase) {
      return MemoryEstimate.ofTesterAndNodes(testCase.part(), testCase.test());
    }

    @Override
    public Simulation simulation(TestCase testCase) {
      return Simulation.of(testCase.part(), testCase.test());
    }

    @Override
    public List<String> toleratedFaults(Part part) {
      return part.toleratedFaults();
    }

    @Override
    public Optional<SavedModule> toSaved() {
      return Optional.empty();
    }
  }

  /**
   * The user's WebAssembly module.
   *
   * @param variationOf chooses the timing of the nodes for a test
   */
  record OwnModule(UserModule module, ToIntFunction<OfficialTest> variationOf)
      implements SimulatedNodes {
    /**
     * Creates nodes that run the module with its normal timing. Only a replay tries other timings.
     */
    OwnModule(UserModule module) {
      this(module, test -> 0);
    }

    @Override
    public MemoryEstimate memory(TestCase testCase) {
      return MemoryEstimate.ofTester(testCase.test());
    }

    @Override
    public Simulation simulation(TestCase testCase) {
      return module.simulation(testCase.test(), variationOf.applyAsInt(testCase.test()));
    }

    /** A correct solution need not tolerate more than the faults of the official tests. */
    @Override
    public List<String> toleratedFaults(Part part) {
      return part.tests().stream().flatMap(test -> test.nemesis().stream()).distinct().toList();
    }

    @Override
    public Optional<SavedModule> toSaved() {
      return Optional.of(module.toSaved());
    }
  }
}
