package dev.glomers.guest.wasm;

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
import java.util.Optional;

/**
 * A Node.js process that runs the guests of one module. It serves one run at a time, and is reused
 * for later runs because V8 optimizes the module's code while it runs.
 *
 * <p>The process ends by itself if this JVM is killed, even in the middle of a step. One thread at
 * a time may take steps, but any thread may close the engine.
 */
public final class Engine implements AutoCloseable {
  /** The resources that make up the engine's program. The first one is the main script. */
  static final List<String> SCRIPTS =
      List.of(
          "engine.mjs",
          "byte-queue.mjs",
          "environment.mjs",
          "errno.mjs",
          "files.mjs",
          "go-causes.mjs",
          "go-observer.mjs",
          "go-symbols.mjs",
          "guest.mjs",
          "memory.mjs",
          "refusals.mjs",
          "stack-trace.mjs",
          "suspension.mjs",
          "wasi.mjs",
          "wasi-files.mjs",
          "watchdog.mjs",
          "wire.mjs");

  /** The beginning of the line that {@code watchdog.mjs} writes before it ends the process. */
  private static final String WATCHDOG_REPORT = "spinning:";

  private final Path scriptDirectory;
  private final Process process;
  private final DataOutputStream requests;
  private final DataInputStream results;

  /** The module, until it has been sent with the first step. */
  private Optional<WasmModule> unsentModule;

  private int runNumber;

  /** Starts an engine whose guests get these command-line arguments. */
  public Engine(NodeJs nodeJs, WasmModule module, List<String> arguments) {
    try {
      scriptDirectory = Files.createTempDirectory("glomers-engine");
      for (String name : SCRIPTS) {
        try (InputStream script = Engine.class.getResourceAsStream(name)) {
          Files.copy(Objects.requireNonNull(script, name), scriptDirectory.resolve(name));
        }
      }
      process = nodeJs.command(scriptDirectory.resolve(SCRIPTS.get(0)), arguments).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    requests = new DataOutputStream(process.getOutputStream());
    results = new DataInputStream(process.getInputStream());
    unsentModule = Optional.of(module);
  }

  /** Makes every node start with a new guest and without files in its next step. */
  public void beginRun() {
    runNumber++;
  }

  /**
   * Runs one step of a guest.
   *
   * @throws WasmException if the engine has crashed
   */
  public Step.Result step(Step.Request request) {
    try {
      beginStep(request);
      byte[] frame = new byte[results.readInt()];
      results.readFully(frame);
      return Step.Result.decode(frame);
    } catch (IOException processEnded) {
      return explainEnd();
    }
  }

  /** Sends the request for a step, without waiting for its result. */
  void beginStep(Step.Request request) throws IOException {
    if (unsentModule.isPresent()) {
      sendFrame(unsentModule.get().code());
      unsentModule = Optional.empty();
      results.readInt(); // The engine acknowledges the module with an empty frame.
    }
    sendFrame(request.encode(runNumber));
  }

  private void sendFrame(byte[] frame) throws IOException {
    requests.writeInt(frame.length);
    requests.write(frame);
    requests.flush();
  }

  /** Returns the watchdog's result if the watchdog has ended the process, and otherwise throws. */
  private Step.Result explainEnd() {
    int status = process.onExit().join().exitValue();
    List<String> stderr = readStderr().lines().map(String::strip).toList();
    for (String line : stderr) {
      if (line.startsWith(WATCHDOG_REPORT)) {
        return Step.Result.spinningIn(line.substring(WATCHDOG_REPORT.length()).strip());
      }
    }
    String error =
        stderr.stream()
            .filter(line -> line.matches("(?i)(# )?(\\w*Error|fatal)\\b.*"))
            .findFirst()
            .map(line -> " (" + line + ")")
            .orElse("");
    if (error.contains("CompileError")) {
      throw new WasmException("the module is damaged, or needs a later version of Node.js" + error);
    }
    throw new WasmException("Node.js ended unexpectedly with exit status " + status + error);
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

  /** Deletes the scripts, kills the process, and waits until it is gone. */
  @Override
  public void close() {
    // The scripts go first: if this JVM halts meanwhile, only a live engine can finish the cleanup.
    try {
      for (String name : SCRIPTS) {
        Files.deleteIfExists(scriptDirectory.resolve(name));
      }
      Files.deleteIfExists(scriptDirectory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      // A version manager's "node" may be a wrapper, whose child is the real process.
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}
