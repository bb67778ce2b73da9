package dev.glomers.session.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.check.ResultCache.Entry;
import dev.glomers.session.project.ProjectProgram;
import dev.glomers.session.simulate.UserModule;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the result of each part up to date, and runs tests only if the part's program changed. */
final class Workspace implements AutoCloseable {
  private final TestSpec spec;
  private final Programs programs;
  private final ResultCache cache;
  private final boolean rerun;
  private final BooleanSupplier isCanceled;
  private Lookahead lookahead = new Lookahead();

  /** The program that was built last. Consecutive parts often share their program. */
  private @Nullable Build build;

  private record Build(ProjectProgram program, Nodes nodes) {}

  /**
   * Opens the project of the working directory.
   *
   * @param spec holds the properties of the command line
   * @param rerun whether to test the parts whose programs have not changed too
   */
  Workspace(TestSpec spec, Programs programs, boolean rerun, BooleanSupplier isCanceled) {
    this.spec = spec;
    this.programs = programs;
    this.rerun = rerun;
    this.isCanceled = isCanceled;
    cache =
        programs.areOfProject() ? ResultCache.ofProject(programs.root()) : ResultCache.inMemory();
  }

  Optional<PartResult> latestResult(Part part) {
    return cache.find(part).filter(unused -> programs.hasNodes(part)).map(Entry::result);
  }

  boolean hasPassed(Part part) {
    return latestResult(part).filter(PartResult::passed).isPresent();
  }

  /** Returns whether a part has a result, and its source has changed since. */
  boolean isOutdated(Part part) {
    return latestResult(part).isPresent()
        && !cache.find(part).orElseThrow().sourcesHash().equals(sourcesHash(part));
  }

  private String sourcesHash(Part part) {
    return withTests(programs.sourcesHash(part), part);
  }

  /** A result also depends on the version of Glomers, and on the settings of the part's tests. */
  private static String withTests(String hash, Part part) {
    List<Map<String, String>> options = part.tests().stream().map(OfficialTest::options).toList();
    String text = hash + BuildVersion.text() + options + new TreeMap<>(part.limit().values());
    return WasmModule.sha256Of(text.getBytes(UTF_8));
  }

  /** Starts to simulate those of some parts that certainly need to be tested. */
  void lookAhead(List<Part> parts) {
    for (Part part : parts) {
      ProjectProgram program = programs.of(part).orElse(null);
      if (program != null
          && program.program().isSource()
          && program.build().isEmpty()
          && (rerun || latestResult(part).isEmpty())) {
        String sourcesHash = sourcesHash(part);
        lookahead.start(part, isOver -> simulate(part, program.program(), sourcesHash, isOver));
      }
    }
  }

  /** Runs on a thread of the {@link Lookahead}. */
  private Entry simulate(Part part, UserProgram program, String sourcesHash, BooleanSupplier isOver)
      throws IOException, InterruptedException, ExecutionException {
    try (Nodes nodes = new Nodes.Module(new UserModule(program, unused -> {}))) {
      BooleanSupplier shouldStop = () -> isOver.getAsBoolean() || isCanceled.getAsBoolean();
      PartResult result = runLadder(part, program, nodes, shouldStop, /* warnings= */ unused -> {});
      return new Entry(sourcesHash, buildHash(part, program, nodes).orElseThrow(), result);
    }
  }

  /**
   * Builds a part's program if its source has changed, and tests it if the build has changed too.
   *
   * @return whether the tests have run
   */
  boolean update(Part part) throws IOException, InterruptedException, ExecutionException {
    if (latestResult(part).isPresent() && !isOutdated(part) && !rerun) {
      return false;
    }
    Optional<Entry> simulated = lookahead.await(part);
    if (simulated.isPresent()) {
      store(part, simulated.get());
      return true;
    }
    ProjectProgram program = programs.of(part).orElse(null);
    UserProgram node = program == null ? null : program.program();
    Nodes nodes = program == null ? new Nodes.Solution() : nodesOf(program);
    String sourcesHash = sourcesHash(part);
    String buildHash = buildHash(part, node, nodes).orElse(sourcesHash);
    Optional<Entry> same =
        cache.find(part).filter(entry -> !rerun && entry.buildHash().equals(buildHash));
    PartResult result = same.isPresent() ? same.get().result() : test(part, node, nodes);
    store(part, new Entry(sourcesHash, buildHash, result));
    return same.isEmpty();
  }

  /** After a save, the build may have read other files than those that the hash covers. */
  private void store(Part part, Entry entry) {
    if (isCanceled.getAsBoolean()) {
      throw new CancellationException();
    }
    cache.put(part, entry);
  }

  private static Optional<String> buildHash(Part part, @Nullable UserProgram program, Nodes nodes) {
    List<String> arguments = program == null ? List.of() : program.arguments();
    return nodes.hash().map(hash -> withTests(hash + arguments, part));
  }

  private Nodes nodesOf(ProjectProgram program) throws IOException {
    if (build == null || !build.program().equals(program)) {
      closeBuild();
      program.runBuildCommand(programs.root());
      build = new Build(program, Nodes.build(program.program()));
    }
    return build.nodes();
  }

  /** If the simulator cannot give a verdict on a program, real processes take the tests. */
  private PartResult test(Part part, @Nullable UserProgram program, Nodes nodes)
      throws IOException, InterruptedException, ExecutionException {
    if (nodes instanceof Nodes.Processes processes) {
      // Real processes need the cores for themselves, or they would miss their deadlines.
      lookahead.close();
      lookahead = new Lookahead();
      if (!processes.obstacle().isEmpty()) {
        Notice.printOnce("using real processes, which is slower, because " + processes.obstacle());
      }
    }
    try {
      return runLadder(part, program, nodes, isCanceled, Notice::print);
    } catch (CannotSimulateException e) {
      if (program == null || !program.isSource() || nodes instanceof Nodes.Processes) {
        throw e;
      }
      String obstacle = "the simulator has no verdict: " + e.reason();
      return test(part, program, Nodes.Processes.build(program, obstacle));
    }
  }

  private PartResult runLadder(
      Part part,
      @Nullable UserProgram program,
      Nodes nodes,
      BooleanSupplier shouldStop,
      Consumer<String> warnings)
      throws IOException, InterruptedException, ExecutionException {
    TestSpec ofPart = spec.but().part(part.name()).program(program).build();
    return new PartChecker(ofPart, part, nodes, shouldStop, warnings, cache.failureFile(part))
        .check();
  }

  private void closeBuild() {
    if (build != null) {
      build.nodes().close();
      build = null;
    }
  }

  @Override
  public void close() {
    closeBuild();
    lookahead.close();
  }
}
