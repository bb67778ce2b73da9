package dev.glomers.guest.rust;

import dev.glomers.guest.wasm.LanguageLimits;
import dev.glomers.guest.wasm.WasmLanguage;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A module for the target {@code wasm32-wasip1}, which has one thread and needs no edits. Nothing
 * here harms a module of another language, so this class also serves for an unknown one.
 */
public final class RustModule implements WasmLanguage {
  private static final LanguageLimits LIMITS =
      new LanguageLimits(
          /* outOfMemory= */ Pattern.compile(
              "out of memory|memory allocation of \\d+ bytes failed"),
          /* missingFeature= */ Pattern.compile(
              "failed to spawn thread|not supported on this platform"),
          /* typicalBusyLoop= */ "a loop that polls",
          /* preemptionObstacle= */ Optional.of("the Go compiler did not build this module"),
          /* blockingReadProblem= */ Optional.empty(),
          /* processIdProblem= */ Optional.empty());

  @Override
  public List<String> adapterScripts() {
    return List.of("/dev/glomers/guest/rust/adapter.mjs");
  }

  @Override
  public LanguageLimits limits() {
    return LIMITS;
  }
}
