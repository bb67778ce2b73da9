package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.ALIGN_4;
import static dev.glomers.guest.go.edit.GoAbi.CACHED_STACK_POINTER;
import static dev.glomers.guest.go.edit.GoAbi.G;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_ADD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_LE_U;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_LOAD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_WRAP_I64;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_ADD;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_EXTEND_I32_U;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_LE_U;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.Optional;

/**
 * The comparison with which most Go functions begin: {@code if sp <= g.stackguard0 + extraBytes {
 * morestack() }}.
 *
 * <p>A request for preemption sets {@code stackguard0} to a number just below 2 to the power of 32,
 * so that the goroutine's next check calls {@code morestack}. Go computes the sum with 32 bits in
 * WebAssembly, where it never preempts a goroutine itself. For a large frame that sum would wrap
 * around, and the function would run without growing its stack. Any function may be the next one to
 * check, so every check of a module needs {@link #preventWraparound}.
 *
 * @param position the offset of the comparison in the function's instructions
 * @param length the number of bytes of the comparison
 * @param extraBytes the part of the frame that exceeds the reserve below the guard; 0 for a small
 *     frame
 */
record GoStackCheck(int position, int length, long extraBytes) {
  static final int STACKGUARD_OFFSET_IN_G = 16;

  /** Returns the check with which a function begins, unless it has none of a known shape. */
  static Optional<GoStackCheck> find(WasmFunction function) {
    ByteInput in = GoPrologue.skip(function);
    int position = in.position();
    if (!skipOperands(in)) {
      return Optional.empty();
    }
    boolean hasSum = in.skipIfNext(I32_CONST);
    long extraBytes = hasSum ? in.readSigned() : 0;
    boolean compares = hasSum ? in.skipIfNext(I32_ADD, I32_LE_U) : in.skipIfNext(I32_LE_U);
    return compares
        ? Optional.of(new GoStackCheck(position, in.position() - position, extraBytes))
        : Optional.empty();
  }

  /** Returns whether a function loads the guard, but then compares it in an unknown way. */
  static boolean isUnknownIn(WasmFunction function) {
    return skipOperands(GoPrologue.skip(function)) && find(function).isEmpty();
  }

  private static boolean skipOperands(ByteInput in) {
    return in.skipIfNext(LOCAL_GET, CACHED_STACK_POINTER, GLOBAL_GET, G, I32_WRAP_I64)
        && in.skipIfNext(I32_LOAD, ALIGN_4, STACKGUARD_OFFSET_IN_G);
  }

  /** Makes the function that has this check compute the sum, if it has one, with 64 bits. */
  void preventWraparound(WasmFunction function) {
    if (extraBytes == 0) {
      return;
    }
    ByteOutput wideComparison =
        new ByteOutput()
            .bytes(LOCAL_GET, CACHED_STACK_POINTER, I64_EXTEND_I32_U)
            .bytes(GLOBAL_GET, G, I32_WRAP_I64, I32_LOAD, ALIGN_4, STACKGUARD_OFFSET_IN_G)
            .bytes(I64_EXTEND_I32_U, I64_CONST)
            .signed(extraBytes)
            .bytes(I64_ADD, I64_LE_U);
    function.replace(position, length, wideComparison);
  }
}
