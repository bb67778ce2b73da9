package dev.glomers.guest.go.edit;

import static dev.glomers.guest.wasm.binary.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.binary.Opcodes.BR;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOOP;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.Opcodes;
import dev.glomers.guest.wasm.binary.WasmBinary;
import java.util.Arrays;
import java.util.List;

/**
 * Makes a Go module faster, without changing what it does. Go compiles every jump as a detour
 * through the table in the {@link GoPrologue}:
 *
 * <pre>
 * i32.const position
 * local.set 0
 * br loop
 * </pre>
 *
 * <p>If the position lies ahead, its block is still open, so the last instruction can branch to
 * that block directly. This jump threading saves a third of the engine's time.
 */
final class GoJumps {
  private GoJumps() {}

  static void shorten(WasmBinary module) {
    module.functions().forEach(each -> each.setInstructions(shorten(each.instructions())));
  }

  /** Returns a function's code with direct forward jumps, or unchanged if its shape is unknown. */
  static byte[] shorten(byte[] code) {
    ByteInput in = new ByteInput(code);
    GoPrologue prologue = GoPrologue.read(in);
    List<Integer> targetLevels = prologue.targetLevels();
    if (prologue.loopLevel() < 0) {
      return code;
    }
    ByteOutput out = new ByteOutput();
    int copiedUpTo = 0;
    int openBlocks = prologue.openBlocks();
    int openPrologueBlocks = openBlocks;
    while (in.hasRemaining()) {
      int opcode = in.readByte();
      if (opcode == I32_CONST) {
        int position = (int) in.readSigned();
        if (in.skipIfNext(LOCAL_SET, GoAbi.POSITION, BR)) {
          int labelStart = in.position();
          boolean isDetour = openBlocks - 1 - in.readUnsigned() == prologue.loopLevel();
          boolean isLoopOpen = prologue.loopLevel() < openPrologueBlocks;
          boolean isInTable = position >= 0 && position < targetLevels.size();
          if (isDetour
              && isLoopOpen
              && isInTable
              && targetLevels.get(position) < openPrologueBlocks) {
            out.bytes(Arrays.copyOfRange(code, copiedUpTo, labelStart));
            out.unsigned(openBlocks - 1 - targetLevels.get(position));
            copiedUpTo = in.position();
          }
        }
      } else if (!Opcodes.skipOperands(opcode, in)) {
        return code;
      } else if (opcode == BLOCK || opcode == LOOP || opcode == IF) {
        openBlocks++;
      } else if (opcode == END) {
        openBlocks--;
        openPrologueBlocks = Math.min(openPrologueBlocks, openBlocks);
      }
    }
    return out.bytes(Arrays.copyOfRange(code, copiedUpTo, code.length)).toByteArray();
  }
}
