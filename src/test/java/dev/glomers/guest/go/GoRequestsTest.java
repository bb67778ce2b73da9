package dev.glomers.guest.go;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.guest.wasm.engine.Step;
import dev.glomers.guest.wasm.engine.Step.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the engine answers the requests of a Go program. Each test runs one of the actions in
 * {@code src/test/go/main.go} as the first step of a new guest.
 */
@Requires({Tool.GO, Tool.NODE})
class GoRequestsTest {
  private static final long SECOND = 1_000_000_000;

  private static Engine engine;

  @BeforeAll
  static void startEngine() throws IOException {
    engine = GoNodes.module().startEngine(NodeJs.find(), List.of("action"));
  }

  /** On a busy machine, the watchdog may find a spinning guest first, and it ends the engine. */
  @BeforeEach
  void replaceEndedEngine() throws IOException {
    if (!engine.isAlive()) {
      engine.close();
      startEngine();
    }
  }

  @AfterAll
  static void closeEngine() {
    engine.close();
  }

  private static Step.Result perform(Engine performer, String action) throws IOException {
    performer.beginRun();
    byte[] line = (action + "\n").getBytes(UTF_8);
    return performer.step(
        new Step.Request(0, 1, 0, false, 0, 1, SECOND, 1_000_000 * SECOND, Step.Mode.RUN, line));
  }

  /** Asserts that an action runs to its end, and returns the request that it was refused. */
  private static String refusalOf(Engine performer, String action) throws IOException {
    Step.Result result = perform(performer, action);
    assertThat(result.outcome()).as(result.detail()).isEqualTo(Outcome.EXITED);
    assertThat(result.value()).as(new String(result.stderr(), UTF_8)).isZero();
    return result.refusal();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "random-device",
        "worker-pool",
        "usual-variables",
        "modification-time",
        "temporary-files",
        "signals"
      })
  void ordinaryFeatureWorks(String action) throws IOException {
    assertThat(refusalOf(engine, action)).isEmpty();
  }

  @Test
  void guestThatOpensStdinAsAFileWaitsForInput() throws IOException {
    assertThat(perform(engine, "stdin-device").outcome()).isEqualTo(Outcome.POLLS_STDIN);
  }

  @ParameterizedTest
  @CsvSource({"program, start a program", "environment, list your environment variables"})
  void impossibleRequestIsReported(String action, String refusal) throws IOException {
    assertThat(refusalOf(engine, action)).isEqualTo(refusal);
  }

  @ParameterizedTest
  @CsvSource({
    "time-zone, could not load a time zone",
    "link, could not make the system call path_symlink",
    "file never-written.state, could not find /tmp/never-written.state"
  })
  void failedCallIsOnlyADoubt(String action, String doubt) throws IOException {
    Step.Result result = perform(engine, action);
    assertThat(result.doubt()).isEqualTo(doubt);
    assertThat(result.refusal()).isEmpty();
  }

  @Test
  @Tag("long")
  void missingVariableIsARefusalOnlyIfTheHostHasItAndItIsNotForLogging(@TempDir Path directory)
      throws IOException {
    List<String> incidental =
        List.of("TZ", "GODEBUG", "GOMAXPROCS", "NO_COLOR", "RUST_LOG", "LC_CTYPE", "TERM", "LANG");
    String variables = "FANOUT=3 " + String.join("=1 ", incidental) + "=1";
    try (Engine inShell = startEngineWith(variables, directory)) {
      assertThat(refusalOf(inShell, "variable FANOUT")).contains("GLOMERS_PASS_ENV=FANOUT");
      assertThat(refusalOf(inShell, "variable NEVER_SET_ANYWHERE")).isEmpty();
      for (String name : incidental) {
        assertThat(perform(inShell, "variable " + name).refusal()).as(name).isEmpty();
      }
    }
  }

  /** Starts an engine through a script that sets some variables, given as in a shell. */
  private static Engine startEngineWith(String variables, Path directory) throws IOException {
    String text = "#!/bin/sh\n" + variables + " exec node \"$@\"\n";
    Path script = Files.writeString(directory.resolve("node.sh"), text);
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    return GoNodes.module().startEngine(NodeJs.of(script.toString()), List.of("action"));
  }

  @Test
  void listingOfADirectoryIsARefusalUnlessTheDirectoryIsTemporary() throws IOException {
    assertThat(refusalOf(engine, "list-directory .")).isEmpty();
    assertThat(refusalOf(engine, "list-directory /etc")).isEqualTo("use this machine's file /etc");
  }

  @Test
  void fileCanBeCreatedOnlyInADirectoryThatExists(@TempDir Path directory) throws IOException {
    assertThat(refusalOf(engine, "write-file " + directory.resolve("node.log"))).isEmpty();
    assertThat(refusalOf(engine, "make-directories " + directory.resolve("a/b"))).isEmpty();
    assertThat(directory).isEmptyDirectory();

    Step.Result result = perform(engine, "write-file " + directory.resolve("logs/node.log"));
    assertThat(new String(result.stderr(), UTF_8)).contains("No such file or directory");
    assertThat(result.refusal()).isEmpty();
  }

  @Test
  void pathThatTheHostHasCannotBeCreatedAnew(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("node.lock"));

    assertThat(new String(perform(engine, "make-directory " + directory).stderr(), UTF_8))
        .contains("File exists");
    assertThat(new String(perform(engine, "create-new-file " + file).stderr(), UTF_8))
        .contains("File exists");
  }

  @Test
  void nodeHasADataDirectoryAsARealProcessDoes() throws IOException {
    assertThat(refusalOf(engine, "list-data")).isEmpty();
  }

  @Test
  void fileThatTheHostMayNotAcceptIsARefusal(@TempDir Path directory) throws IOException {
    Path readOnly = Files.createDirectory(directory.resolve("read-only"));
    Files.setPosixFilePermissions(readOnly, PosixFilePermissions.fromString("r-x------"));

    assertThat(refusalOf(engine, "write-file " + readOnly.resolve("node.log")))
        .isEqualTo("write to this machine's " + readOnly);
    assertThat(refusalOf(engine, "make-directories " + readOnly.resolve("logs"))).isNotEmpty();
  }

  @Test
  void missingFileIsARefusalOnlyIfTheHostHasItAndTheNodeDoesNotCreateIt(@TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("host.txt"), "outside the simulation");
    assertThat(refusalOf(engine, "file " + file)).endsWith(file.toString());
    assertThat(refusalOf(engine, "file " + directory.resolve("missing.txt"))).isEmpty();
    assertThat(refusalOf(engine, "create-file " + file)).isEmpty();
    assertThat(file).hasContent("outside the simulation");
  }

  @ParameterizedTest
  @CsvSource({
    "spin-gosched, SPINS, main.spinOnGosched\tnodes/limits.go:",
    "recursion, STACK_OVERFLOW, main.recurse",
    "huge-file, TOO_MUCH_DATA, main.growFile",
    "unlinked-files, TOO_MUCH_DATA, main.createUnlinkedFile"
  })
  void limitEndsTheGuestAndNamesTheFunction(String action, Outcome outcome, String function)
      throws IOException {
    Step.Result result = perform(engine, action);
    assertThat(result.outcome()).isEqualTo(outcome);
    assertThat(result.detail()).startsWith(function);
  }

  @Test
  @Tag("long")
  void programWithAnHttpServerRunsButReachesNoNetwork() throws IOException {
    Path source = GoNodes.SOURCE.resolve("network");
    WasmModule module = GoNodes.prepare(GoCompiler.build(source), source);
    try (Engine large = module.startEngine(NodeJs.find(), List.of());
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(refusalOf(large, "listen")).isEmpty();
      assertThat(perform(large, "listen").sharingDoubt()).startsWith("listened on a port");
      assertThat(refusalOf(large, "connect 127.0.0.1:" + server.getLocalPort()))
          .isEqualTo("use the network");
      assertThat(refusalOf(large, "interfaces")).isEqualTo("list the network interfaces");
    }
  }
}
