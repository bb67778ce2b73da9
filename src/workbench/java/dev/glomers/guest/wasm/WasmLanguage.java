package dev.glomers.guest.wasm;

import dev.glomers.guest.Language;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.Optional;

/**
 * Everything about one module that depends on its language. An implementation is created by {@link
 * WasmModule#of}, at which time it may also edit the module.
 */
public interface WasmLanguage extends Language {
  /**
   * Returns the absolute names of the resources that adapt the engine to this language. One of them
   * is called {@code adapter.mjs}, and the engine's {@code language.mjs} says what it must export.
   */
  List<String> adapterScripts();

  LanguageLimits limits();

  /** Returns the first line of a function, given what the adapter's {@code locate} has returned. */
  Optional<SourceLine> findFunction(String location);

  /** Returns a reader for the reports that the adapter makes about one incarnation of a node. */
  Observations newObservations();
}
