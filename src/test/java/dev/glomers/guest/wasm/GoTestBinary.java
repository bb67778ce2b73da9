package dev.glomers.guest.wasm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.GoToolchain;
import dev.glomers.guest.go.GoModule;
import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.guest.wasm.engine.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * The tests of one package of Go's standard library, compiled to a module and loaded into an
 * engine. Each test runs in a new guest on the virtual clock, so its result is repeatable. {@code
 * src/test/go/testing/engine.go} is the counterpart of this class inside the module.
 */
final class GoTestBinary implements AutoCloseable {
  /** How a test's goroutines are switched. Each fault has the highest probability that it draws. */
  enum Switching {
    NONE(0),
    INTERLEAVING(WasmTiming.MAX_INTERLEAVING_PROBABILITY),
    PREEMPTION(WasmTiming.MAX_PREEMPTION_PROBABILITY);

    private final double probability;

    Switching(double probability) {
      this.probability = probability;
    }
  }

  /** The result of one test, with everything that it has written. */
  record Result(boolean passed, long switches, String output) {}

  /**
   * Some tests make many millions of calls. The probability of a switch therefore halves whenever a
   * test has had this many further switches.
   */
  private static final int SWITCHES_PER_HALVING = 5_000;

  /** The functions of locks and atomic variables, which the edits must recognize by their names. */
  private static final String SYNCHRONIZATION = "(internal_)?sync\\.__(RW)?Mutex_|sync_atomic\\.";

  private static final long MILLISECOND = 1_000_000;
  private static final long EPOCH_NANOS = 1_700_000_000_000L * MILLISECOND;

  private final byte[] code;
  private Engine engine;

  private GoTestBinary(byte[] code) {
    this.code = code;
    engine = startEngine();
  }

  /** Compiles the tests of a package, in an empty directory. */
  static byte[] build(GoToolchain go, String packageName, Path directory) throws IOException {
    Map<String, String> addedFile =
        Map.of(
            go.librarySource().resolve("testing/engine.go").toString(),
            GoNodes.SOURCE.resolve("testing/engine.go").toString());
    Path overlay = directory.resolve("overlay.json");
    Files.write(overlay, new ObjectMapper().writeValueAsBytes(Map.of("Replace", addedFile)));
    List<String> command = List.of("test", "-c", "-vet=off", "-overlay=" + overlay);
    return go.buildModule(directory, command, packageName);
  }

  static GoTestBinary unedited(byte[] module) {
    return new GoTestBinary(module);
  }

  /** Applies every edit to a module, as if the package were the code of a node. */
  static GoTestBinary edited(byte[] module, String packageName) throws IOException {
    WasmModule prepared = GoNodes.prepare(disguise(module, packageName), GoNodes.SOURCE);
    assertThat(prepared.preemptionObstacle()).isEmpty();
    return new GoTestBinary(prepared.code());
  }

  /**
   * The edits add few switches to functions that they recognize as the library's. This method
   * therefore changes the first letter of each function of a package, of its subpackages and of its
   * internal implementation. It does so in the section of names, which Go itself never reads.
   */
  private static byte[] disguise(byte[] module, String packageName) {
    String functionOfPackage = "(internal_)?" + packageName.replace('/', '_') + "(_\\w+)?\\.";
    Pattern firstLetter =
        Pattern.compile("(?=%s)(?!%s).".formatted(functionOfPackage, SYNCHRONIZATION));
    String bytes = new String(module, ISO_8859_1);
    int names = bytes.lastIndexOf("\u0004name");
    String renamed = firstLetter.matcher(bytes.substring(names)).replaceAll("X");
    assertThat(renamed.equals(bytes.substring(names))).as("no function was renamed").isFalse();
    return (bytes.substring(0, names) + renamed).getBytes(ISO_8859_1);
  }

  private Engine startEngine() {
    return new Engine(NodeJs.find(), GoModule.ADAPTER_SCRIPTS, List.of()).load(code);
  }

  List<String> listNames() throws IOException {
    Result list = runGuest("-test.list=^Test", Switching.NONE);
    assertThat(list.passed()).as(list.output()).isTrue();
    return list.output().lines().filter(line -> line.startsWith("Test")).toList();
  }

  /** Runs one test. Its timeout is in virtual time, and ends a deadlock. */
  Result run(String name, Switching switching) throws IOException {
    return runGuest("-test.short -test.timeout=1m -test.run=^" + name + "$", switching);
  }

  private Result runGuest(String flags, Switching switching) throws IOException {
    if (!engine.isAlive()) { // The watchdog has ended the previous test.
      engine.close();
      engine = startEngine();
    }
    engine.beginRun();
    SplittableRandom random = new SplittableRandom(flags.hashCode());
    StringBuilder output = new StringBuilder();
    String input = flags;
    long nanos = MILLISECOND;
    long switches = 0;
    while (true) {
      int halvings = (int) (switches / SWITCHES_PER_HALVING);
      Step.Result step =
          engine.step(
              new Step.Request(
                  /* node= */ 0,
                  /* incarnation= */ 1,
                  Math.scalb(switching.probability, -halvings),
                  switching == Switching.INTERLEAVING,
                  Integer.MAX_VALUE,
                  random.nextLong(),
                  nanos,
                  EPOCH_NANOS + nanos,
                  Step.Mode.RUN,
                  input.getBytes(UTF_8)));
      output.append(new String(step.stdout(), UTF_8)).append(new String(step.stderr(), UTF_8));
      switches += step.preemptionCount();
      nanos += step.elapsedNanos();
      switch (step.outcome()) {
        case BLOCKS_ON_STDIN -> input = "\n";
        case SLEEPS -> {
          input = "";
          nanos += Math.max(MILLISECOND, step.timeoutNanos());
        }
        default -> {
          boolean passed = step.outcome() == Step.Outcome.EXITED && step.exitStatus() == 0;
          output.append(step.outcome()).append(' ').append(step.detail());
          return new Result(passed, switches, output.toString());
        }
      }
    }
  }

  @Override
  public void close() {
    engine.close();
  }
}
