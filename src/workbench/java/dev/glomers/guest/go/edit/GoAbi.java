package dev.glomers.guest.go.edit;

import static dev.glomers.guest.wasm.binary.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.binary.Opcodes.CALL;
import static dev.glomers.guest.wasm.binary.Opcodes.DROP;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_ADD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_EQZ;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_LOAD;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_TEE;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;
import static dev.glomers.guest.wasm.binary.Opcodes.RETURN;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;

/**
 * Go's calling convention in WebAssembly. Each goroutine has its stack in the module's memory. When
 * a function begins, the return address is on top of that stack, followed by the arguments and then
 * by the space for the results. A function returns 0, or 1 if its goroutine is being suspended.
 */
final class GoAbi {
  /** The index of the global variable that holds the top of the goroutine's stack. */
  static final int STACK_POINTER = 0;

  /** The index of the global variable that points to the running goroutine, Go's {@code g}. */
  static final int G = 2;

  /** The local variable with the position at which a function continues; 0 for a new call. */
  static final int POSITION = 0;

  /** The local variable in which a function caches the {@link #STACK_POINTER}. */
  static final int CACHED_STACK_POINTER = 1;

  /** The size of a pointer, and of a return address. */
  static final int WORD_BYTES = 8;

  /** The operands of a load or store that give its alignment, as a power of two. */
  static final int ALIGN_4 = 2;

  static final int ALIGN_8 = 3;

  private GoAbi() {}

  /**
   * Returns whether a module has this calling convention, and the names of its functions. The
   * evidence is a small function of every Go program, which compares the targets of two pointers.
   */
  static boolean isKnown(WasmBinary module) {
    return module.function("runtime.memequal64").filter(GoAbi::takesTwoWordsFromStack).isPresent();
  }

  private static boolean takesTwoWordsFromStack(WasmFunction function) {
    ByteOutput popAndReturn =
        new ByteOutput()
            .bytes(LOCAL_GET, CACHED_STACK_POINTER, I32_CONST, WORD_BYTES, I32_ADD)
            .bytes(LOCAL_TEE, CACHED_STACK_POINTER, GLOBAL_SET, STACK_POINTER)
            .bytes(I32_CONST, 0, RETURN);
    return function.contains(new ByteOutput().bytes(LOCAL_GET, POSITION, BR_TABLE))
        && function.contains(loadFromStack(WORD_BYTES))
        && function.contains(loadFromStack(2 * WORD_BYTES))
        && function.contains(popAndReturn);
  }

  private static ByteOutput loadFromStack(int offset) {
    return new ByteOutput().bytes(LOCAL_GET, CACHED_STACK_POINTER, I64_LOAD, ALIGN_8, offset);
  }

  /** Returns the instructions of a function that runs some code and then returns. */
  static byte[] function(ByteOutput code) {
    return new ByteOutput()
        .bytes(code.toByteArray())
        // Pop the return address.
        .bytes(GLOBAL_GET, STACK_POINTER, I32_CONST, WORD_BYTES, I32_ADD, GLOBAL_SET, STACK_POINTER)
        .bytes(I32_CONST, 0, END)
        .toByteArray();
  }

  /**
   * Returns code for the beginning of a function, with which that function reports each of its
   * calls to {@code adapter.mjs}. The code calls WASI's {@code fd_write} with a negative
   * descriptor, which identifies the report, and with the stack pointer. A new import would be
   * clearer, but it would change the index of every function.
   */
  static ByteOutput reportCall(WasmBinary module, int descriptor) {
    int fdWrite =
        module.imports().stream().map(WasmBinary.Import::name).toList().indexOf("fd_write");
    if (fdWrite < 0) {
      return new ByteOutput();
    }
    return new ByteOutput()
        .bytes(LOCAL_GET, POSITION, I32_EQZ, IF, NO_RESULT, I32_CONST)
        .signed(descriptor)
        .bytes(GLOBAL_GET, STACK_POINTER, I32_CONST, 0, I32_CONST, 0, CALL)
        .unsigned(fdWrite)
        .bytes(DROP, END);
  }
}
