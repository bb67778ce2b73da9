package dev.glomers.guest.wasm.binary;

import java.util.Set;

/** The codes of the WebAssembly instructions and types that the edits of a module read or write. */
public final class Opcodes {
  public static final int BLOCK = 0x02;
  public static final int LOOP = 0x03;
  public static final int IF = 0x04;
  public static final int END = 0x0b;
  public static final int BR = 0x0c;
  public static final int BR_IF = 0x0d;
  public static final int BR_TABLE = 0x0e;
  public static final int RETURN = 0x0f;
  public static final int CALL = 0x10;
  private static final int CALL_INDIRECT = 0x11;
  public static final int DROP = 0x1a;
  public static final int LOCAL_GET = 0x20;
  public static final int LOCAL_SET = 0x21;
  public static final int LOCAL_TEE = 0x22;
  public static final int GLOBAL_GET = 0x23;
  public static final int GLOBAL_SET = 0x24;
  public static final int I32_LOAD = 0x28;
  public static final int I64_LOAD = 0x29;
  public static final int I64_LOAD32_S = 0x34;
  public static final int I64_STORE = 0x37;
  public static final int I64_STORE32 = 0x3e;
  private static final int MEMORY_SIZE = 0x3f;
  public static final int I32_CONST = 0x41;
  public static final int I64_CONST = 0x42;
  private static final int F32_CONST = 0x43;
  private static final int F64_CONST = 0x44;
  public static final int I32_EQZ = 0x45;
  public static final int I32_EQ = 0x46;
  public static final int I32_LE_U = 0x4d;
  public static final int I32_GE_U = 0x4f;
  public static final int I32_ADD = 0x6a;
  public static final int I32_MUL = 0x6c;
  public static final int I32_SHR_U = 0x76;
  public static final int I32_WRAP_I64 = 0xa7;
  public static final int I64_EXTEND_I32_U = 0xad;
  private static final int I64_EXTEND32_S = 0xc4;

  /** The first byte of the instructions that the three following numbers identify. */
  private static final int EXTENSION_PREFIX = 0xfc;

  private static final int LAST_SATURATING_TRUNCATION = 7;
  private static final int MEMORY_COPY = 10;
  private static final int MEMORY_FILL = 11;

  public static final int NO_RESULT = 0x40;
  public static final int FUNCTION_TYPE = 0x60;
  public static final int I32 = 0x7f;

  /** The other instructions without operands: unreachable, nop, else, end, return, drop, select. */
  private static final Set<Integer> PLAIN_INSTRUCTIONS =
      Set.of(0x00, 0x01, 0x05, END, RETURN, DROP, 0x1b);

  private Opcodes() {}

  /**
   * Skips the operands of an instruction whose code has just been read. Returns false, and leaves
   * the input anywhere, if the instruction is {@code br_table} or belongs to an extension that this
   * method does not know.
   */
  public static boolean skipOperands(int opcode, ByteInput in) {
    if (isBetween(opcode, BLOCK, IF)
        || isBetween(opcode, BR, BR_IF)
        || opcode == CALL
        || isBetween(opcode, LOCAL_GET, GLOBAL_SET)
        || isBetween(opcode, MEMORY_SIZE, I64_CONST)) {
      in.readUnsigned();
    } else if (opcode == CALL_INDIRECT || isBetween(opcode, I32_LOAD, I64_STORE32)) {
      in.readUnsigned();
      in.readUnsigned();
    } else if (opcode == F32_CONST || opcode == F64_CONST) {
      in.readBytes(opcode == F32_CONST ? Float.BYTES : Double.BYTES);
    } else if (opcode == EXTENSION_PREFIX) {
      int second = in.readUnsigned();
      in.readBytes(second == MEMORY_COPY ? 2 : second == MEMORY_FILL ? 1 : 0);
      return second <= LAST_SATURATING_TRUNCATION || second == MEMORY_COPY || second == MEMORY_FILL;
    } else {
      return isBetween(opcode, F64_CONST + 1, I64_EXTEND32_S)
          || PLAIN_INSTRUCTIONS.contains(opcode);
    }
    return true;
  }

  private static boolean isBetween(int opcode, int first, int last) {
    return first <= opcode && opcode <= last;
  }
}
