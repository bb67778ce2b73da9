package dev.glomers.guest.go;

import static dev.glomers.guest.wasm.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.Opcodes.LOOP;
import static dev.glomers.guest.wasm.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.ByteInput;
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
public record GoPrologue(int openBlocks, int loopLevel, List<Integer> targetLevels) {
  /** Reads the local variables and the prologue, and leaves the input at the next instruction. */
  static GoPrologue read(ByteInput in) {
    skipLocalVariables(in);
    in.skipIfNext(GLOBAL_GET, 0, LOCAL_SET, 1); // A local variable caches the stack pointer.
    int openBlocks = skipBlocks(in);
    int loopLevel = in.skipIfNext(LOOP, NO_RESULT) ? openBlocks++ : -1;
    openBlocks += skipBlocks(in);
    List<Integer> targetLevels = new ArrayList<>();
    if (in.skipIfNext(LOCAL_GET, 0, BR_TABLE)) {
      for (int count = in.readUnsigned() + 1; count > 0; count--) {
        targetLevels.add(openBlocks - 1 - in.readUnsigned());
      }
    }
    return new GoPrologue(openBlocks, loopLevel, targetLevels);
  }

  /** Skips the declarations with which the code of every function begins. */
  public static void skipLocalVariables(ByteInput in) {
    for (int groups = in.readUnsigned(); groups > 0; groups--) {
      in.readUnsigned(); // The number of local variables in the group
      in.readByte(); // Their type
    }
  }

  private static int skipBlocks(ByteInput in) {
    int count = 0;
    while (in.skipIfNext(BLOCK, NO_RESULT)) {
      count++;
    }
    return count;
  }
}
