package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.CACHED_STACK_POINTER;
import static dev.glomers.guest.go.edit.GoAbi.POSITION;
import static dev.glomers.guest.go.edit.GoAbi.STACK_POINTER;
import static dev.glomers.guest.wasm.binary.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOOP;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.WasmFunction;

/**
 * The beginning of a function that Go has compiled. WebAssembly has no goto, and Go must be able to
 * resume a function in the middle. Go therefore numbers the positions in a function, and begins the
 * function with a table that jumps to the position in local variable 0:
 *
 * <pre>
 * loop
 *   block
 *     block
 *       local.get 0
 *       br_table 0 0 1
 *     end
 *     ...the code at positions 0 and 1...
 *   end
 *   ...the code at position 2...
 * end
 * </pre>
 */
final class GoPrologue {
  private GoPrologue() {}

  /** Returns the code of a function, positioned at the instruction with which a call begins. */
  static ByteInput skip(WasmFunction function) {
    ByteInput in = new ByteInput(function.instructions());
    in.skipIfNext(GLOBAL_GET, STACK_POINTER, LOCAL_SET, CACHED_STACK_POINTER);
    while (in.skipIfNext(BLOCK, NO_RESULT) || in.skipIfNext(LOOP, NO_RESULT)) {
      // The blocks around the table have no effect of their own.
    }
    if (in.skipIfNext(LOCAL_GET, POSITION, BR_TABLE)) {
      for (int labels = in.readUnsigned() + 1; labels > 0; labels--) {
        in.readUnsigned();
      }
      in.skipIfNext(END);
    }
    return in;
  }
}
