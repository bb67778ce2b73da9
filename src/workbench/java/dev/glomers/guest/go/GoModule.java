package dev.glomers.guest.go;

import dev.glomers.guest.Language.Frame;
import dev.glomers.guest.go.edit.GoEdits;
import dev.glomers.guest.wasm.LanguageLimits;
import dev.glomers.guest.wasm.Observations;
import dev.glomers.guest.wasm.WasmLanguage;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A WebAssembly module that was built from Go source. */
public record GoModule(GoSourceTree sources, LanguageLimits limits) implements WasmLanguage {
  /** The resources that adapt an engine to Go. */
  public static final List<String> ADAPTER_SCRIPTS =
      Stream.of(
              "adapter.mjs",
              "go-causes.mjs",
              "go-image.mjs",
              "go-observer.mjs",
              "go-stacks.mjs",
              "go-symbols.mjs")
          .map(name -> "/dev/glomers/guest/go/" + name)
          .toList();

  private static final Pattern OUT_OF_MEMORY = Pattern.compile("out of memory");

  private static final Pattern MISSING_FEATURE =
      Pattern.compile(
          "[Nn]ot implemented (on|for) wasip1|Connection refused|unknown time zone"
              + "|executable file not found|not supported on this platform");

  private static final String BLOCKING_READ_PROBLEM =
      "stops all its goroutines in WebAssembly. Build it with Go 1.21 or later, and not with TinyGo";

  private static final String PROCESS_ID_PROBLEM =
      "may use os.Getpid, which returns 3 on every node after a plain go build. Use --go instead of --bin,"
          + " or build with -gcflags=syscall=-l and without -ldflags=-s";

  /** Returns whether a module contains the runtime of Go or of TinyGo. */
  public static boolean isGo(WasmBinary module) {
    return module.producerVersion("Go").isPresent()
        // A tool may have stripped the producer, but the runtime's own table of functions stays.
        || module.dataContains("runtime.goexit")
        // TinyGo has neither.
        || module.function("runtime.scheduler").isPresent();
  }

  /** Edits a module for which {@link #isGo} is true. */
  public static GoModule prepare(WasmBinary module, GoSourceTree sources) {
    GoEdits edits = GoEdits.applyTo(module);
    LanguageLimits limits =
        new LanguageLimits(
            OUT_OF_MEMORY,
            MISSING_FEATURE,
            /* typicalBusyLoop= */ "a loop around a select with a default case",
            edits.preemptionObstacle(),
            Optional.of(BLOCKING_READ_PROBLEM),
            /* minSleepNanos= */ 1_000_000,
            /* doubt= */ edits.mayHaveFixedProcessId() ? PROCESS_ID_PROBLEM : "",
            edits.observationObstacle());
    return new GoModule(sources, limits);
  }

  @Override
  public List<String> adapterScripts() {
    return ADAPTER_SCRIPTS;
  }

  @Override
  public Observations newObservations() {
    return new ObserverReports(sources);
  }

  @Override
  public List<Frame> ownFramesOfPanic(String stderr) {
    return GoPanic.ownFrames(stderr, sources);
  }

  @Override
  public Optional<SourceLine> findFunction(String fileAndLine) {
    int colon = fileAndLine.lastIndexOf(':');
    return Optional.of(
        new SourceLine(
            sources.locate(fileAndLine.substring(0, colon)),
            Integer.parseInt(fileAndLine.substring(colon + 1))));
  }
}
