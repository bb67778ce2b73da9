package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.CACHED_STACK_POINTER;
import static dev.glomers.guest.go.edit.GoAbi.POSITION;
import static dev.glomers.guest.go.edit.GoAbi.STACK_POINTER;
import static dev.glomers.guest.wasm.binary.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.binary.Opcodes.BR;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_IF;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_EQ;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOOP;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.Instructions;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Speeds up a Go module by jump threading, which changes nothing that the module computes.
 *
 * <p>Go sends every call and every jump through the table of the function's {@link GoPrologue}: a
 * jump stores its target position, and restarts the loop around the table. V8 compiles the table to
 * an indirect jump, which a processor predicts badly. This edit avoids the table in two ways:
 *
 * <ul>
 *   <li>A forward jump branches directly to the end of the block that precedes its target.
 *   <li>Comparisons in front of the table handle a new call, and the targets of backward jumps.
 * </ul>
 *
 * <p>The table then serves only to resume a goroutine. A function with another prologue stays as it
 * is.
 */
final class GoJumps {
  private final byte[] code;
  private final ByteInput in;

  /** The number of blocks around the table, within the loop if there is one. */
  private int blockCount;

  /** The table: the block that ends in front of each position. Block 0 is the innermost one. */
  private final List<Integer> blockByPosition = new ArrayList<>();

  /** The positions that get a comparison in front of the table. A new call has position 0. */
  private final Set<Integer> comparedPositions = new TreeSet<>(Set.of(0));

  private GoJumps(byte[] code) {
    this.code = code;
    in = new ByteInput(code);
  }

  /** Edits a module whose {@link GoAbi} is known. {@link GoPrologue} cannot read the result. */
  static void threadAll(WasmBinary module) {
    for (WasmFunction function : module.functions()) {
      function.setInstructions(thread(function.instructions()));
    }
  }

  /** Returns the edited instructions of one function. */
  static byte[] thread(byte[] instructions) {
    return new GoJumps(instructions).rewrite();
  }

  private byte[] rewrite() {
    in.skipIfNext(GLOBAL_GET, STACK_POINTER, LOCAL_SET, CACHED_STACK_POINTER);
    boolean hasLoop =
        in.skipIfNext(BLOCK, NO_RESULT, LOOP, NO_RESULT) || in.skipIfNext(LOOP, NO_RESULT);
    while (in.skipIfNext(BLOCK, NO_RESULT)) {
      blockCount++;
    }
    int tableOffset = in.position();
    if (!in.skipIfNext(LOCAL_GET, POSITION, BR_TABLE)) {
      return code;
    }
    for (int labels = in.readUnsigned() + 1; labels > 0; labels--) {
      blockByPosition.add(in.readUnsigned());
    }
    byte[] rest = hasLoop ? copyWithDirectJumps(tableOffset) : slice(tableOffset, code.length);

    ByteOutput out = new ByteOutput().bytes(slice(0, tableOffset));
    for (int position : comparedPositions) {
      out.bytes(LOCAL_GET, POSITION, I32_CONST).signed(position);
      out.bytes(I32_EQ, BR_IF).unsigned(blockBefore(position));
    }
    return out.bytes(rest).toByteArray();
  }

  /**
   * Returns the code from the table on, with its forward jumps redirected. Adds the targets of the
   * backward jumps to {@link #comparedPositions}.
   */
  private byte[] copyWithDirectJumps(int tableOffset) {
    ByteOutput out = new ByteOutput();
    int copiedUntil = tableOffset;
    // A branch names its target by a label, which is the number of open blocks within the target.
    int loopLabel = blockCount;
    int firstOpenBlock = 0;
    while (loopLabel >= 0) {
      int opcode = in.readByte();
      if (opcode == I32_CONST) {
        int position = (int) in.readSigned();
        boolean isJump = in.skipIfNext(LOCAL_SET, POSITION, BR);
        int labelOffset = in.position();
        if (!isJump || in.readUnsigned() != loopLabel) {
          continue;
        }
        int block = blockBefore(position);
        if (block < firstOpenBlock) {
          comparedPositions.add(position);
        } else {
          out.bytes(slice(copiedUntil, labelOffset)).unsigned(loopLabel - blockCount + block);
          copiedUntil = in.position();
        }
      } else if (opcode == END) {
        loopLabel--;
        firstOpenBlock = Math.max(firstOpenBlock, blockCount - loopLabel);
      } else {
        loopLabel += opcode == BLOCK || opcode == LOOP || opcode == IF ? 1 : 0;
        Instructions.skipImmediates(opcode, in);
      }
    }
    return out.bytes(slice(copiedUntil, code.length)).toByteArray();
  }

  /** The last entry of a table is the default, for any position that the table lacks. */
  private int blockBefore(int position) {
    int last = blockByPosition.size() - 1;
    return blockByPosition.get(position >= 0 && position < last ? position : last);
  }

  private byte[] slice(int from, int to) {
    return Arrays.copyOfRange(code, from, to);
  }
}
