package dev.glomers.guest.wasm;

import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.engine.Engine;
import dev.glomers.guest.wasm.engine.NodeJs;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Sha256;
import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** A user's WebAssembly module that has been checked and prepared for the engine. */
public final class WasmModule {
  /** The most memory that one guest may use. */
  static final int MAX_MEMORY_MIB = 512;

  /** The stacks of threads need addresses beyond that, but hardly any real memory. */
  private static final int MAX_ADDRESSES_WITH_THREADS_MIB = 2048;

  private static final int PAGES_PER_MIB = 16;
  private static final String WASI = "wasi_snapshot_preview1";
  private static final WasmBinary.Import THREAD_SPAWN =
      new WasmBinary.Import("wasi", "thread-spawn", true);

  private final String sha256;
  private final byte[] code;
  private final boolean hasThreads;
  private final WasmLanguage language;

  private WasmModule(String sha256, byte[] code, boolean hasThreads, WasmLanguage language) {
    this.sha256 = sha256;
    this.code = code;
    this.hasThreads = hasThreads;
    this.language = language;
  }

  /** Returns whether the first bytes of a file are those of a WebAssembly module. */
  public static boolean isModule(byte[] start) {
    return WasmBinary.hasHeader(start);
  }

  /**
   * Prepares a module: caps its memory, hands its threads to the engine, and lets its language edit
   * it.
   *
   * @param name the name of the file, for error messages
   * @param prepareLanguage recognizes the module's language, and applies that language's edits
   * @throws UserError if the bytes are not a program for WASI preview 1
   */
  public static WasmModule of(
      String name, byte[] bytes, Function<WasmBinary, WasmLanguage> prepareLanguage) {
    if (!isModule(bytes)) {
      throw new UserError(name + " is not a WebAssembly module for WASI preview 1 (wasip1)");
    }
    try {
      WasmBinary binary = new WasmBinary(bytes);
      requireWasiProgram(name, binary);
      if (binary.hasThreads()) {
        ThreadEdits.applyTo(binary);
      }
      int maxMib = binary.hasThreads() ? MAX_ADDRESSES_WITH_THREADS_MIB : MAX_MEMORY_MIB;
      binary.setMaxMemory(maxMib * PAGES_PER_MIB);
      WasmLanguage language = prepareLanguage.apply(binary);
      return new WasmModule(Sha256.of(bytes), binary.toByteArray(), binary.hasThreads(), language);
    } catch (BufferUnderflowException e) {
      throw new UserError(name + " is truncated or damaged: build it again");
    }
  }

  private static void requireWasiProgram(String name, WasmBinary binary) {
    for (WasmBinary.Import needed : binary.imports()) {
      boolean spawnsThreads = needed.equals(THREAD_SPAWN) && binary.hasThreads();
      if (!(needed.module().equals(WASI) || spawnsThreads) || !needed.isFunction()) {
        throw new UserError(
            "%s imports %s.%s, which is not a function of WASI: build it for WASI preview 1 (wasip1)"
                .formatted(name, needed.module(), needed.name()));
      }
    }
    List<String> exports = binary.exportNames();
    if (!exports.contains("_start") || !(exports.contains("memory") || binary.hasThreads())) {
      throw new UserError(name + " is a library, not a program: it must export _start and memory");
    }
  }

  /** Returns the SHA-256 hash of the user's file, in hexadecimal. */
  public String sha256() {
    return sha256;
  }

  /** Returns a test for the ASCII words that occur in this module, such as a variable's name. */
  public Predicate<String> mentions() {
    return new String(code, StandardCharsets.ISO_8859_1)::contains;
  }

  /** Returns why this module's threads cannot be preempted, or empty if they can. */
  public Optional<String> preemptionObstacle() {
    return language.limits().preemptionObstacle();
  }

  /** Starts an engine for this module, whose guests get these command-line arguments. */
  public Engine startEngine(NodeJs nodeJs, List<String> arguments) {
    return new Engine(nodeJs, language.adapterScripts(), arguments).load(code);
  }

  boolean hasThreads() {
    return hasThreads;
  }

  WasmLanguage language() {
    return language;
  }

  /** Returns the prepared module. The caller must not modify the array. */
  byte[] code() {
    return code;
  }
}
