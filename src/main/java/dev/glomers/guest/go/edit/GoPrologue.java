package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.CACHED_STACK_POINTER;
import static dev.glomers.guest.go.edit.GoAbi.POSITION;
import static dev.glomers.guest.go.edit.GoAbi.STACK_POINTER;
import static dev.glomers.guest.wasm.binary.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOOP;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteInput;
import java.util.ArrayList;
import java.util.List;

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
 *
 * <p>The level of a block is the number of blocks and loops around it.
 *
 * @param openBlocks the number of blocks and loops around the table
 * @param loopLevel the level of the loop, or -1 if the function has none
 * @param targetLevels for each position, the level of the block after which its code begins; empty
 *     if the function has no table
 */
record GoPrologue(int openBlocks, int loopLevel, List<Integer> targetLevels) {
  /** Reads the prologue of a function, and leaves the input at the next instruction. */
  static GoPrologue read(ByteInput in) {
    in.skipIfNext(GLOBAL_GET, STACK_POINTER, LOCAL_SET, CACHED_STACK_POINTER);
    int openBlocks = skipBlocks(in);
    int loopLevel = in.skipIfNext(LOOP, NO_RESULT) ? openBlocks++ : -1;
    openBlocks += skipBlocks(in);
    List<Integer> targetLevels = new ArrayList<>();
    if (in.skipIfNext(LOCAL_GET, POSITION, BR_TABLE)) {
      for (int count = in.readUnsigned() + 1; count > 0; count--) {
        targetLevels.add(openBlocks - 1 - in.readUnsigned());
      }
    }
    return new GoPrologue(openBlocks, loopLevel, targetLevels);
  }

  boolean hasTable() {
    return !targetLevels.isEmpty();
  }

  private static int skipBlocks(ByteInput in) {
    int count = 0;
    while (in.skipIfNext(BLOCK, NO_RESULT)) {
      count++;
    }
    return count;
  }
}
