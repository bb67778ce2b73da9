package dev.glomers.guest.go.edit;

import static dev.glomers.guest.wasm.binary.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.binary.Opcodes.BR;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOOP;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.wasm.binary.ByteOutput;
import org.junit.jupiter.api.Test;

class GoJumpsTest {
  private static final int SIMD_PREFIX = 0xfd;

  /** Returns a function with the positions 0 and 1, whose code at position 0 is given. */
  private static byte[] function(int... codeAtPosition0) {
    return new ByteOutput()
        .bytes(LOOP, NO_RESULT, BLOCK, NO_RESULT, BLOCK, NO_RESULT)
        .bytes(LOCAL_GET, 0, BR_TABLE, 1, 0, 1, END)
        .bytes(codeAtPosition0)
        .bytes(END, END, END)
        .toByteArray();
  }

  @Test
  void forwardJumpBranchesToTheBlockOfItsTarget() {
    assertThat(GoJumps.shorten(function(I32_CONST, 1, LOCAL_SET, 0, BR, 1)))
        .isEqualTo(function(I32_CONST, 1, LOCAL_SET, 0, BR, 0));
  }

  @Test
  void conditionalJumpCountsTheBlockOfItsCondition() {
    assertThat(GoJumps.shorten(function(IF, NO_RESULT, I32_CONST, 1, LOCAL_SET, 0, BR, 2, END)))
        .isEqualTo(function(IF, NO_RESULT, I32_CONST, 1, LOCAL_SET, 0, BR, 1, END));
  }

  @Test
  void backwardJumpStillGoesThroughTheTable() {
    byte[] loop = function(I32_CONST, 0, LOCAL_SET, 0, BR, 1);
    assertThat(GoJumps.shorten(loop)).isEqualTo(loop);
  }

  @Test
  void branchBehindTheEndOfTheLoopStaysUnchanged() {
    byte[] code =
        new ByteOutput()
            .bytes(BLOCK, NO_RESULT, LOOP, NO_RESULT, LOCAL_GET, 0, BR_TABLE, 0, 1, END)
            .bytes(BLOCK, NO_RESULT, I32_CONST, 0, LOCAL_SET, 0, BR, 0, END, END, END)
            .toByteArray();
    assertThat(GoJumps.shorten(code)).isEqualTo(code);
  }

  @Test
  void functionWithAnUnknownInstructionStaysUnchanged() {
    byte[] unknown = function(I32_CONST, 1, LOCAL_SET, 0, BR, 1, SIMD_PREFIX, 0);
    assertThat(GoJumps.shorten(unknown)).isEqualTo(unknown);
  }
}
