package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.POSITION;
import static dev.glomers.guest.wasm.binary.Opcodes.BLOCK;
import static dev.glomers.guest.wasm.binary.Opcodes.BR;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_IF;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_TABLE;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_EQ;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOOP;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.wasm.binary.ByteOutput;
import java.util.List;
import org.junit.jupiter.api.Test;

class GoJumpsTest {
  // The labels that the jump of function() can name. Label 0 is the "if" around that jump.
  private static final int LAST_BLOCK_LABEL = 1;
  private static final int LOOP_LABEL = 2;
  private static final int FUNCTION_LABEL = 3;

  /** Returns a function with the positions 0 to 2, which has a conditional jump at position 1. */
  private static byte[] function(List<Integer> comparedPositions, int target, int label) {
    ByteOutput code = new ByteOutput().bytes(LOOP, NO_RESULT);
    code.bytes(BLOCK, NO_RESULT, BLOCK, NO_RESULT, BLOCK, NO_RESULT);
    for (int position : comparedPositions) {
      code.bytes(LOCAL_GET, POSITION, I32_CONST, position, I32_EQ, BR_IF, position);
    }
    return code.bytes(LOCAL_GET, POSITION, BR_TABLE, 2, 0, 1, 2, END, END)
        .bytes(I32_CONST, 1, IF, NO_RESULT, I32_CONST, target, LOCAL_SET, POSITION, BR, label, END)
        .bytes(END, END, END)
        .toByteArray();
  }

  @Test
  void forwardJumpBranchesDirectlyToItsTarget() {
    assertThat(GoJumps.thread(function(List.of(), 2, LOOP_LABEL)))
        .isEqualTo(function(List.of(0), 2, LAST_BLOCK_LABEL));
  }

  @Test
  void backwardJumpGetsAComparisonInFrontOfTheTable() {
    assertThat(GoJumps.thread(function(List.of(), 1, LOOP_LABEL)))
        .isEqualTo(function(List.of(0, 1), 1, LOOP_LABEL));
  }

  @Test
  void branchThatLeavesTheLoopKeepsItsLabel() {
    assertThat(GoJumps.thread(function(List.of(), 2, FUNCTION_LABEL)))
        .isEqualTo(function(List.of(0), 2, FUNCTION_LABEL));
  }

  @Test
  void functionWithoutATableStaysAsItIs() {
    byte[] code = {LOOP, NO_RESULT, I32_CONST, 1, LOCAL_SET, POSITION, BR, 0, END, END};

    assertThat(GoJumps.thread(code)).isEqualTo(code);
  }
}
