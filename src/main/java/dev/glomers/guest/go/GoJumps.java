package dev.glomers.guest.go;

import static dev.glomers.guest.wasm.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.Opcodes.BR;
import static dev.glomers.guest.wasm.Opcodes.END;
import static dev.glomers.guest.wasm.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.Opcodes.IF;
import static dev.glomers.guest.wasm.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.Opcodes.LOOP;

import dev.glomers.guest.wasm.ByteInput;
import dev.glomers.guest.wasm.ByteOutput;
import dev.glomers.guest.wasm.Opcodes;
import dev.glomers.guest.wasm.WasmBinary;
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
public final class GoJumps {
  private GoJumps() {}

  public static void shorten(WasmBinary module) {
    module.bodies().replaceAll(GoJumps::shorten);
  }

  /**
   * Returns the function with direct forward jumps, or unchanged if it has unknown instructions.
   */
  public static byte[] shorten(byte[] body) {
    ByteInput in = new ByteInput(body);
    GoPrologue prologue = GoPrologue.read(in);
    List<Integer> targetLevels = prologue.targetLevels();
    if (prologue.loopLevel() < 0) {
      return body;
    }
    ByteOutput out = new ByteOutput();
    int copiedUpTo = 0;
    int openBlocks = prologue.openBlocks();
    int openPrologueBlocks = openBlocks;
    while (in.hasRemaining()) {
      int opcode = in.readByte();
      if (opcode == I32_CONST) {
        int position = in.readUnsigned();
        if (in.skipIfNext(LOCAL_SET, 0, BR)) {
          int labelStart = in.position();
          boolean isDetour = openBlocks - 1 - in.readUnsigned() == prologue.loopLevel();
          boolean isInTable = position >= 0 && position < targetLevels.size();
          if (isDetour && isInTable && targetLevels.get(position) < openPrologueBlocks) {
            out.bytes(Arrays.copyOfRange(body, copiedUpTo, labelStart));
            out.unsigned(openBlocks - 1 - targetLevels.get(position));
            copiedUpTo = in.position();
          }
        }
      } else if (!Opcodes.skipOperands(opcode, in)) {
        return body;
      } else if (opcode == BLOCK || opcode == LOOP || opcode == IF) {
        openBlocks++;
      } else if (opcode == END) {
        openBlocks--;
        openPrologueBlocks = Math.min(openPrologueBlocks, openBlocks);
      }
    }
    return out.bytes(Arrays.copyOfRange(body, copiedUpTo, body.length)).toByteArray();
  }
}
