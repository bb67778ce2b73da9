package dev.glomers.processes.wasm;

/** The codes of the WebAssembly instructions and types that this package reads or writes. */
final class Opcodes {
  static final int BLOCK = 0x02;
  static final int LOOP = 0x03;
  static final int IF = 0x04;
  static final int END = 0x0b;
  static final int BR_IF = 0x0d;
  static final int BR_TABLE = 0x0e;
  static final int CALL = 0x10;
  static final int LOCAL_GET = 0x20;
  static final int LOCAL_SET = 0x21;
  static final int GLOBAL_GET = 0x23;
  static final int GLOBAL_SET = 0x24;
  static final int I32_LOAD = 0x28;
  static final int I64_STORE = 0x37;
  static final int I32_CONST = 0x41;
  static final int I64_CONST = 0x42;
  static final int I32_EQ = 0x46;
  static final int I32_LE_U = 0x4d;
  static final int I32_GE_U = 0x4f;
  static final int I32_ADD = 0x6a;
  static final int I32_MUL = 0x6c;
  static final int I32_SHR_U = 0x76;
  static final int I32_WRAP_I64 = 0xa7;

  static final int NO_RESULT = 0x40;
  static final int FUNCTION_TYPE = 0x60;
  static final int I32 = 0x7f;

  private Opcodes() {}
}
