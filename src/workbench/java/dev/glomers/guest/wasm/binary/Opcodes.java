package dev.glomers.guest.wasm.binary;

/** The codes of the WebAssembly instructions and types that the edits of a module read or write. */
public final class Opcodes {
  public static final int NOP = 0x01;
  public static final int BLOCK = 0x02;
  public static final int LOOP = 0x03;
  public static final int IF = 0x04;
  public static final int END = 0x0b;
  public static final int BR = 0x0c;
  public static final int BR_IF = 0x0d;
  public static final int BR_TABLE = 0x0e;
  public static final int RETURN = 0x0f;
  public static final int CALL = 0x10;
  public static final int CALL_INDIRECT = 0x11;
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
  public static final int I32_CONST = 0x41;
  public static final int I64_CONST = 0x42;
  public static final int I32_EQZ = 0x45;
  public static final int I32_EQ = 0x46;
  public static final int I32_LE_U = 0x4d;
  public static final int I32_GE_U = 0x4f;
  public static final int I64_LE_U = 0x58;
  public static final int I32_ADD = 0x6a;
  public static final int I32_MUL = 0x6c;
  public static final int I32_OR = 0x72;
  public static final int I32_SHR_U = 0x76;
  public static final int I64_ADD = 0x7c;
  public static final int I32_WRAP_I64 = 0xa7;
  public static final int I64_EXTEND_I32_U = 0xad;
  public static final int ATOMIC_PREFIX = 0xfe;

  public static final int NO_RESULT = 0x40;
  public static final int FUNCTION_TYPE = 0x60;
  public static final int I32 = 0x7f;
  public static final int I64 = 0x7e;
  static final int FUNCTION_REFERENCE = 0x70;

  private Opcodes() {}
}
