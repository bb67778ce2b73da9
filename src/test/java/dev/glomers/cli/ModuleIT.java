package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.cli.Shell.Result;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.binary.TinyModules;
import dev.glomers.support.files.Directories;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the built program finds the tools for a module, and how it ends its engines. */
class ModuleIT extends LauncherFixture {
  @Test
  void missingNodeJsIsExplainedInOneLine() throws Exception {
    Files.write(workDirectory.resolve("node.wasm"), TinyModules.program());
    assertAsksToInstall("Node.js", runWithout("node", "simulate", "1", "--bin", "node.wasm"));
  }

  @Test
  @Tag("long")
  @Requires(Tool.NODE)
  void missingGoIsExplainedInOneLine() throws Exception {
    assertAsksToInstall(
        "Go 1.21", runWithout("go", "simulate", "1", "--go", GoNodes.SOURCE.toString()));
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void crashedEngineEndsTheSweepWithoutAVerdict() throws Exception {
    Result result = interruptSweep(ModuleIT::killEnginesAfterEachSeed);
    assertThat(result.err()).contains("Node.js", "glomers test");
    assertThat(result.status()).isEqualTo(2);
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void terminatedWatchLeavesNoEngineBehind() throws Exception {
    interrupt(
        "watch 1",
        url -> WatchServerFixture.get(URI.create(url.replace("#", "run?"))),
        glomers -> glomers.toHandle().destroy());
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void killedSweepLeavesNoEngineBehind() throws Exception {
    interruptSweep(glomers -> glomers.toHandle().destroyForcibly());
  }

  /** One kill may not suffice, because an engine that dies after its last step is replaced. */
  private static void killEnginesAfterEachSeed(Process glomers) {
    Runnable kill =
        () -> GoNodes.enginesOf(glomers.toHandle()).forEach(ProcessHandle::destroyForcibly);
    kill.run();
    glomers.inputReader(UTF_8).lines().forEach(seed -> kill.run());
  }

  private static void assertAsksToInstall(String tool, Result result) {
    assertThat(result.err().lines()).singleElement().asString().contains(tool, "install");
    assertThat(result.status()).isEqualTo(2);
  }

  /** Runs a command with a PATH that has all programs of this JVM's PATH except one. */
  private Result runWithout(String program, String... arguments) throws Exception {
    Path bin = Files.createDirectory(workDirectory.resolve("bin"));
    for (String entry : System.getenv("PATH").split(":", -1)) {
      Path directory = Path.of(entry).toAbsolutePath();
      try (Stream<Path> files =
          Files.isDirectory(directory) ? Files.list(directory) : Stream.of()) {
        for (Path file : files.toList()) {
          Path link = bin.resolve(file.getFileName());
          if (!file.endsWith(program) && Files.notExists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(link, file);
          }
        }
      }
    }
    Result result = run(Map.of("PATH", bin.toString()), "", glomers(arguments));
    Directories.deleteTree(bin); // JUnit would warn of each link that leaves its directory.
    return result;
  }

  private Result interruptSweep(Consumer<Process> action) throws Exception {
    return interrupt(
        "simulate 1 --seeds 1000000 --json",
        seed -> assertThat(seed).contains("\"valid\":true"),
        action);
  }

  /**
   * Starts a long command with an echo node, and passes its process to an action. Then asserts that
   * the command and its engine end, and that the engine's scripts have been deleted.
   *
   * @param onFirstLine receives the first line of stdout; an engine must be running afterwards
   */
  private Result interrupt(String command, Consumer<String> onFirstLine, Consumer<Process> action)
      throws Exception {
    Files.copy(GoNodes.moduleFile(), workDirectory.resolve("node.wasm"));
    String[] arguments = (command + " --bin node.wasm -- echo").split(" ");
    Path err = workDirectory.resolve("err");
    ProcessBuilder builder = new ProcessBuilder(glomers(arguments));
    builder.directory(workDirectory.toFile()).redirectError(err.toFile());
    builder.environment().put("COLUMNS", "1000");
    Process process = builder.start();
    try {
      onFirstLine.accept(process.inputReader(UTF_8).readLine());
      ProcessHandle engine = GoNodes.enginesOf(process.toHandle()).get(0);
      Path scripts = GoNodes.scriptDirectoryOf(engine);

      action.accept(process);
      process.getInputStream().transferTo(OutputStream.nullOutputStream());
      engine.onExit().get(1, TimeUnit.MINUTES);
      assertThat(scripts).doesNotExist();
      return new Result(process.waitFor(), "", Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
