package dev.glomers.guest.rust;

import dev.glomers.guest.wasm.LanguageLimits;
import dev.glomers.guest.wasm.Observations;
import dev.glomers.guest.wasm.WasmLanguage;
import dev.glomers.guest.wasm.binary.Instructions;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.support.error.UserError;
import dev.glomers.workload.evidence.SourceLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A module that was built from Rust source, with or without threads. Nothing here harms a module of
 * another language, so this class also serves for an unknown one.
 */
public record RustModule(RustSymbols symbols, LanguageLimits limits) implements WasmLanguage {
  /** The resources that adapt an engine to Rust. */
  public static final List<String> ADAPTER_SCRIPTS =
      List.of(
          "/dev/glomers/guest/rust/adapter.mjs",
          "/dev/glomers/guest/rust/rust-causes.mjs",
          "/dev/glomers/guest/rust/rust-observer.mjs");

  /** A clause that says how a correct program can fail only as a module. */
  public static final String DIFFERENCES = "usize has 32 bits in WebAssembly";

  private static final Pattern OUT_OF_MEMORY =
      Pattern.compile(
          "out of memory|memory allocation of \\d+ bytes failed|spawn .*thread.*WouldBlock");

  private static final Pattern MISSING_FEATURE =
      Pattern.compile("failed to spawn thread|on this platform|on wasm|by WASI|kind: Unsupported");

  /**
   * Edits a module.
   *
   * @param workspace the directory in which the module's relative source paths begin
   * @throws UserError if the module's tokio would distort the timing of every run
   */
  public static RustModule prepare(WasmBinary module, Path workspace) {
    boolean spawnsThreads =
        module.imports().stream().anyMatch(needed -> needed.name().equals("thread-spawn"));
    UserError.throwUnless(
        !spawnsThreads || !mayOversleep(module),
        "the tokio in this module may sleep through its wake-ups, which would delay every reply:"
            + " pass the project to --cargo, with tokio 1.43 or later");
    RustEdits.applyTo(module);
    RustSymbols symbols = new RustSymbols(module, workspace);
    return new RustModule(symbols, limitsOf(module.hasThreads(), symbols.hasLines()));
  }

  private static LanguageLimits limitsOf(boolean hasThreads, boolean hasLines) {
    return new LanguageLimits(
        OUT_OF_MEMORY,
        MISSING_FEATURE,
        /* typicalBusyLoop= */ "a loop around try_recv or yield_now",
        /* preemptionObstacle= */ hasThreads
            ? Optional.empty()
            : Optional.of("the module was not built for threads; --cargo builds one that is"),
        /* blockingReadProblem= */ Optional.empty(),
        /* minSleepNanos= */ 0,
        /* doubt= */ "",
        /* sourceLineObstacle= */ hasLines
            ? Optional.empty()
            : Optional.of("the module has no debug information; --cargo builds one that has"));
  }

  /**
   * Unless {@code rustc-wrapper.sh} has built it, tokio parks a thread until its next timer with a
   * plain sleep, which no message interrupts. A module without names cannot be checked for that.
   */
  private static boolean mayOversleep(WasmBinary module) {
    if (!module.hasFunctionNames()) {
      return module.dataContains("park_timeout");
    }
    return module.functions().stream()
        .filter(function -> function.name().matches(".*5tokio7runtime.*park.*"))
        .flatMap(function -> Instructions.findCallees(function).stream())
        .flatMap(index -> module.function(index).stream())
        .anyMatch(callee -> callee.name().matches(".*(3std.*5sleep.*|nanosleep)"));
  }

  @Override
  public List<String> adapterScripts() {
    return ADAPTER_SCRIPTS;
  }

  @Override
  public Observations newObservations() {
    return new RustReports(symbols);
  }

  @Override
  public Optional<SourceLine> findFunction(String mangledName) {
    return symbols.firstLineOf(mangledName);
  }
}
