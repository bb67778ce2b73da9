package dev.glomers.guest.wasm;

import dev.glomers.guest.go.GoCompiler;
import dev.glomers.guest.go.GoJumps;
import dev.glomers.guest.go.GoObservation;
import dev.glomers.guest.go.GoPreemption;
import dev.glomers.guest.go.GoSourceTree;
import dev.glomers.guest.go.GoStubs;
import dev.glomers.guest.go.GoSystemCalls;
import java.nio.BufferUnderflowException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A user's WebAssembly module, prepared for the engine. The preparation caps the memory of any
 * module, and applies {@link GoSystemCalls}, {@link GoJumps}, {@link GoPreemption}, {@link GoStubs}
 * and {@link GoObservation} to a Go module.
 */
public final class WasmModule {
  /** The most memory that one guest may use. */
  public static final int MAX_MEMORY_MIB = 512;

  private static final int PAGES_PER_MIB = 16;
  private static final String WASI = "wasi_snapshot_preview1";

  private final String sha256;
  private final byte[] code;
  private final boolean hasGoroutines;
  private final boolean mayHaveFixedProcessId;
  private final Optional<String> preemptionObstacle;
  private final GoSourceTree sources;

  private WasmModule(byte[] original, WasmBinary binary, GoSourceTree sources) {
    this.sources = sources;
    sha256 = sha256Of(original);
    // TinyGo has the same function names as Go, but does not name Go as the module's producer.
    boolean isGo = binary.producerVersion("Go").isPresent();
    hasGoroutines = isGo || binary.functionNames().containsValue("runtime.scheduler");

    mayHaveFixedProcessId = isGo && GoSystemCalls.mayHaveFixedProcessId(binary);
    preemptionObstacle = GoPreemption.findObstacle(binary);

    binary.limitMemory(MAX_MEMORY_MIB * PAGES_PER_MIB);
    if (isGo) {
      GoSystemCalls.replaceIn(binary);
      GoJumps.shorten(binary);
    }
    if (preemptionObstacle.isEmpty()) {
      GoPreemption.addTo(binary);
    }
    if (isGo) {
      GoStubs.reportCalls(binary);
    }
    if (GoObservation.isPossible(binary)) {
      GoObservation.addTo(binary);
    }
    code = binary.toByteArray();
  }

  /** Returns whether the first bytes of a file are those of a WebAssembly module. */
  public static boolean isModule(byte[] start) {
    return WasmBinary.hasHeader(start);
  }

  /**
   * Prepares a module.
   *
   * @param name the name of the file, for error messages
   * @throws WasmException if the bytes are not a program for WASI preview 1
   */
  public static WasmModule of(String name, byte[] bytes) {
    return of(name, bytes, GoSourceTree.UNKNOWN);
  }

  /** Prepares a module that {@link GoCompiler} has built from the given sources. */
  public static WasmModule of(String name, byte[] bytes, GoSourceTree sources) {
    if (!isModule(bytes)) {
      throw new WasmException(name + " is not a WebAssembly module for WASI preview 1 (wasip1)");
    }
    try {
      WasmBinary binary = new WasmBinary(bytes);
      requireWasiProgram(name, binary);
      return new WasmModule(bytes, binary, sources);
    } catch (BufferUnderflowException e) {
      throw new WasmException(name + " is truncated or damaged: build it again");
    }
  }

  private static void requireWasiProgram(String name, WasmBinary binary) {
    for (WasmBinary.Import needed : binary.imports()) {
      if (!needed.module().equals(WASI) || !needed.isFunction()) {
        throw new WasmException(
            ("%s imports %s.%s, which is not a function of WASI: build it with GOOS=wasip1, or for"
                    + " the target wasm32-wasip1")
                .formatted(name, needed.module(), needed.name()));
      }
    }
    if (!binary.exportNames().containsAll(List.of("_start", "memory"))) {
      throw new WasmException(
          name + " is a library, not a program: it must export _start and memory");
    }
  }

  private static String sha256Of(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the SHA-256 hash of the user's file, in hexadecimal. */
  public String sha256() {
    return sha256;
  }

  /** Returns whether the module has goroutines, all of which stop during a blocking call. */
  public boolean hasGoroutines() {
    return hasGoroutines;
  }

  /** Returns whether the module may call {@code os.Getpid} and get the same ID on every node. */
  public boolean mayHaveFixedProcessId() {
    return mayHaveFixedProcessId;
  }

  /** Returns why this module's goroutines cannot be preempted, or empty if they can. */
  public Optional<String> preemptionObstacle() {
    return preemptionObstacle;
  }

  public GoSourceTree sources() {
    return sources;
  }

  /** Returns the prepared module. The caller must not modify the array. */
  byte[] code() {
    return code;
  }
}
