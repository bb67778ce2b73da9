package dev.glomers.session.simulate;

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
import dev.glomers.session.WorkloadDetector;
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
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** The user's own node as a WebAssembly module, ready to simulate. Closing it ends its engines. */
public final class UserModule implements AutoCloseable {
  /** Each guest reserves gigabytes of address space, and needs megabytes of real memory. */
  private static final int MAX_NODES = 100;

  private final UserProgram program;
  private final WasmModule module;
  private final EnginePool engines;

  /** Finds Node.js, and reads or builds the module. */
  public UserModule(UserProgram program) throws IOException {
    this(program, System.err::println);
  }

  /** Does the same, and passes the lines that a compiler prints to a consumer instead of stderr. */
  public UserModule(UserProgram program, Consumer<String> compilerMessages) throws IOException {
    NodeJs nodeJs = NodeJs.find();
    this.program = program;
    // Node.js needs as long to start as a small program needs to build, so the two overlap.
    Optional<Engine> first =
        adapterScriptsOf(program).map(scripts -> new Engine(nodeJs, scripts, program.arguments()));
    try {
      module = ModuleLoader.load(program, compilerMessages);
      engines = new EnginePool(nodeJs, module, program.arguments());
    } catch (IOException | RuntimeException e) {
      first.ifPresent(Engine::close);
      throw e;
    }
    first.ifPresent(engines::adopt);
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

    if (test.nemesis().contains(Fault.PREEMPTION.id()) && module.preemptionObstacle().isPresent()) {
      throw new UserError(
          "--nemesis: preemption is not available, because " + module.preemptionObstacle().get());
    }
    return Simulation.of(test, new WasmPlatform(engines, variation));
  }

  /** Returns whether the fault {@code preemption} is available. */
  public boolean canBePreempted() {
    return module.preemptionObstacle().isEmpty();
  }

  /** Returns the parts whose workloads this module implements, and names them on stderr. */
  List<Part> selectImplemented(List<Part> parts)
      throws IOException, InterruptedException, ExecutionException {
    return WorkloadDetector.selectAndAnnounce(
        program.path().toString(),
        (test, seed, trace) -> simulation(test, 0).run(seed, trace),
        parts);
  }

  /** Returns the hash of the module, in hexadecimal. */
  public String sha256() {
    return module.sha256();
  }

  /** Describes this module for a saved failure. */
  public SavedModule toSaved() {
    return SavedModule.of(program, sha256());
  }

  /** Returns this module in the form in which the visualizer runs and shows it. */
  public ModuleView toView() {
    List<String> faults = new WasmPlatform(engines).faults();
    String commandLine = " " + ReplayCommand.formatProgram(program);
    return new ModuleView(program.shortName(), commandLine, faults, this::simulation);
  }

  @Override
  public void close() {
    engines.close();
  }
}
