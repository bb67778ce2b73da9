package dev.glomers.session.nodes;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.rust.RustModule;
import dev.glomers.guest.wasm.EnginePool;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.guest.wasm.WasmPlatform;
import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.output.page.ModuleView;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.simulation.limits.SizeLimits;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.SavedModule;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** The user's own node as a WebAssembly module, ready to simulate. Closing it ends its engines. */
public final class SimulatedModule implements NodesUnderTest.Simulated {
  /** Each guest reserves gigabytes of address space, and needs megabytes of real memory. */
  private static final int MAX_NODES = 100;

  private final UserProgram program;
  private final WasmModule module;
  private final EnginePool engines;

  /** Selects the timing of the nodes for a test; see {@link WasmPlatform#variation}. */
  private final ToIntFunction<OfficialTest> variationOf;

  private SimulatedModule(
      UserProgram program,
      WasmModule module,
      EnginePool engines,
      ToIntFunction<OfficialTest> variationOf) {
    this.program = program;
    this.module = module;
    this.engines = engines;
    this.variationOf = variationOf;
  }

  /**
   * Reads a program's module, or builds the module from the program's source.
   *
   * @throws UserError if Node.js or the compiler is missing, or if the build fails
   */
  public static SimulatedModule build(UserProgram program) throws IOException {
    NodeJs nodeJs = NodeJs.find();
    // Node.js needs as long to start as a small program needs to build, so the two overlap.
    Optional<Engine> first =
        adapterScriptsOf(program).map(scripts -> new Engine(nodeJs, scripts, program.arguments()));
    try {
      WasmModule module = ModuleLoader.load(program);
      EnginePool engines = new EnginePool(nodeJs, module, program.arguments());
      first.ifPresent(engines::adopt);
      return new SimulatedModule(program, module, engines, test -> 0);
    } catch (IOException | RuntimeException e) {
      first.ifPresent(Engine::close);
      throw e;
    }
  }

  /** Builds the program again. If the module has changed, closes this one and returns the new. */
  public SimulatedModule rebuild() throws IOException {
    WasmModule built = ModuleLoader.load(program);
    if (built.sha256().equals(sha256())) {
      return this;
    }
    EnginePool newEngines = new EnginePool(NodeJs.find(), built, program.arguments());
    close();
    return new SimulatedModule(program, built, newEngines, variationOf);
  }

  /** Returns the same nodes with other timings, as a replay needs them. They share the engines. */
  public SimulatedModule withTiming(ToIntFunction<OfficialTest> variationOfTest) {
    return new SimulatedModule(program, module, engines, variationOfTest);
  }

  /** The language of a module in a file is not known before the file has been read. */
  private static Optional<List<String>> adapterScriptsOf(UserProgram program) {
    return switch (program.kind()) {
      case GO -> Optional.of(GoModule.ADAPTER_SCRIPTS);
      case CARGO -> Optional.of(RustModule.ADAPTER_SCRIPTS);
      case FILE -> Optional.empty();
    };
  }

  /**
   * Every new terminal changes some variables, but no module has their names. A passed variable
   * counts in any case, because the module may compute its name.
   */
  @Override
  public Predicate<String> relevantVariables() {
    List<String> passed = UserEnvironment.passedToModules();
    return module.mentions().or(passed::contains).or(UserEnvironment.PASSED_VARIABLES::equals);
  }

  @Override
  public Simulation simulation(Part part, OfficialTest test) {
    return simulation(test, variationOf.applyAsInt(test));
  }

  /**
   * Returns the simulation of a test with this module as its nodes.
   *
   * @param variation selects the timing of the nodes; see {@link WasmPlatform#variation}
   * @throws UserError if the module cannot take this test
   */
  public Simulation simulation(OfficialTest test, int variation) {
    SizeLimits.requireFeasible(test, MemoryEstimate.ofTester(test));
    UserError.throwUnless(
        test.nodeCount() <= MAX_NODES,
        "--node-count: a WebAssembly module can run as at most " + MAX_NODES + " nodes");

    boolean preempts =
        Fault.idsWhere(Fault::preemptsThreads).stream().anyMatch(test.nemesis()::contains);
    if (preempts && module.preemptionObstacle().isPresent()) {
      throw new UserError(
          "--nemesis: preemption is not available, because " + module.preemptionObstacle().get());
    }
    return Simulation.of(test, new WasmPlatform(engines, variation));
  }

  @Override
  public Budget budget() {
    return Budget.OF_MODULES;
  }

  @Override
  public boolean canBeBuiltNatively() {
    return program.isSource();
  }

  @Override
  public boolean canBePreempted() {
    return module.preemptionObstacle().isEmpty();
  }

  @Override
  public Optional<String> preemptionObstacle() {
    return module.preemptionObstacle();
  }

  /** Returns the hash of the module, in hexadecimal. */
  public String sha256() {
    return module.sha256();
  }

  @Override
  public Optional<SavedModule> toSaved() {
    return Optional.of(SavedModule.of(program, sha256()));
  }

  /** Returns this module in the form in which the visualizer runs and shows it. */
  public ModuleView toView() {
    List<String> faults = new WasmPlatform(engines).faults();
    String commandLine = " " + ReplayCommand.formatProgram(program);
    Map<String, String> properties = UserEnvironment.describePassed();
    return new ModuleView(
        program.shortName(), sha256(), commandLine, properties, faults, this::simulation);
  }

  @Override
  public void close() {
    engines.close();
  }
}
