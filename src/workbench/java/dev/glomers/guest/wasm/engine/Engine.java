package dev.glomers.guest.wasm.engine;

import dev.glomers.guest.Quotes;
import dev.glomers.guest.UserEnvironment;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.text.EscapeSequences;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A Node.js process that runs the guests of one module. It serves one run at a time, and is reused
 * for later runs because V8 optimizes the module's code while it runs.
 *
 * <p>The process ends by itself if this JVM is killed, even in the middle of a step. One thread at
 * a time may take steps, but any thread may close the engine.
 */
public final class Engine implements AutoCloseable {
  private static final String MAIN_SCRIPT = "engine.mjs";

  /** The resources that make up the engine's program. A native image cannot list a directory. */
  private static final List<String> SCRIPTS =
      List.of(
          MAIN_SCRIPT,
          "byte-queue.mjs",
          "descriptors.mjs",
          "doubts.mjs",
          "environment.mjs",
          "errno.mjs",
          "files.mjs",
          "guest.mjs",
          "jspi.mjs",
          "language.mjs",
          "memory.mjs",
          "refusals.mjs",
          "stack-trace.mjs",
          "suspension.mjs",
          "threads.mjs",
          "wasi.mjs",
          "wasi-calls.mjs",
          "wasi-files.mjs",
          "wasi-paths.mjs",
          "wasi-process.mjs",
          "watchdog.mjs",
          "wire.mjs");

  /** The file from which {@code engine.mjs} reads the module. */
  private static final String MODULE_FILE = "module.wasm";

  /** The beginning of the line that {@code watchdog.mjs} writes before it ends the process. */
  private static final String WATCHDOG_REPORT = "spinning:";

  /** Owns the process, and the directory of the scripts and the module. */
  private final CleanupScope scope = CleanupScope.open();

  private final Path directory;
  private final Process process;
  private final DataOutputStream requests;
  private final DataInputStream results;

  private int runNumber;

  /**
   * Starts an engine, which needs a {@linkplain #load module} before its first step.
   *
   * @param adapterScripts the absolute names of the resources that adapt the engine to the module's
   *     language; see {@code language.mjs}
   * @param arguments the command-line arguments of each guest
   */
  public Engine(NodeJs nodeJs, List<String> adapterScripts, List<String> arguments) {
    try {
      directory = scope.newDirectory();
      copyResources(SCRIPTS);
      copyResources(adapterScripts);
      ProcessBuilder command = nodeJs.command(directory.resolve(MAIN_SCRIPT), arguments);
      String passed = String.join(",", UserEnvironment.passedToModules());
      command.environment().put(UserEnvironment.PASSED_VARIABLES, passed);
      process = scope.start(command);
    } catch (IOException e) {
      scope.close();
      throw new UncheckedIOException(e);
    }
    requests = new DataOutputStream(process.getOutputStream());
    results = new DataInputStream(process.getInputStream());
  }

  /** Supplies the code that each guest runs, and returns this engine. */
  public Engine load(byte[] module) {
    try {
      Files.write(directory.resolve(MODULE_FILE), module);
    } catch (IOException e) {
      close();
      throw new UncheckedIOException(e);
    }
    return this;
  }

  private void copyResources(List<String> names) throws IOException {
    for (String name : names) {
      Path file = directory.resolve(name.substring(name.lastIndexOf('/') + 1));
      try (InputStream script = Engine.class.getResourceAsStream(name)) {
        Files.copy(Objects.requireNonNull(script, name), file);
      }
    }
  }

  /** Makes every node start with a new guest and without files in its next step. */
  public void beginRun() {
    runNumber++;
  }

  /**
   * Runs one step of a guest.
   *
   * @throws IOException if the engine has crashed, with a message for the user
   */
  public Step.Result step(Step.Request request) throws IOException {
    try {
      beginStep(request);
      return Step.Result.readFrom(results);
    } catch (IOException processEnded) {
      return explainEnd();
    }
  }

  /** Sends the request for a step, without waiting for its result. */
  void beginStep(Step.Request request) throws IOException {
    request.writeTo(requests, runNumber);
    requests.flush();
  }

  /** Returns the watchdog's result if the watchdog has ended the process, and otherwise throws. */
  private Step.Result explainEnd() throws IOException {
    int status = process.onExit().join().exitValue();
    List<String> stderr =
        EscapeSequences.removeFrom(readStderr()).lines().map(String::strip).toList();
    for (String line : stderr) {
      if (line.startsWith(WATCHDOG_REPORT)) {
        return Step.Result.spinningIn(line.substring(WATCHDOG_REPORT.length()).strip());
      }
    }
    String error =
        stderr.stream()
            .filter(line -> line.matches("(?i)(# )?(\\w*Error|fatal)\\b.*"))
            .findFirst()
            .or(() -> stderr.stream().filter(line -> !line.isEmpty()).findFirst())
            .map(line -> " (" + Quotes.abbreviate(line) + ")")
            .orElse("");
    if (error.contains("CompileError")) {
      throw new IOException("the module is damaged, or needs a later version of Node.js" + error);
    }
    throw new IOException("Node.js ended unexpectedly with exit status " + status + error);
  }

  private String readStderr() {
    try {
      return new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException closed) {
      return "";
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Kills the process, waits until it is gone, and deletes its files. */
  @Override
  public void close() {
    scope.close();
  }
}
