package dev.glomers.guest.wasm.binary;

import java.util.Arrays;

/** A function that a module defines. Changing its instructions edits the module. */
public final class WasmFunction {
  private final String name;

  /** The declarations of the local variables, in their encoded form. */
  private final byte[] locals;

  private final int address;

  private byte[] instructions;

  /** Splits an entry of the code section into the local variables and the instructions. */
  WasmFunction(String name, int address, byte[] body) {
    ByteInput in = new ByteInput(body);
    for (int groups = in.readUnsigned(); groups > 0; groups--) {
      in.readUnsigned(); // The number of local variables in the group
      in.readByte(); // Their type
    }
    this.name = name;
    this.address = address;
    locals = Arrays.copyOf(body, in.position());
    instructions = in.readRemaining();
  }

  /** Returns the function's name, which is empty if the names have been stripped. */
  public String name() {
    return name;
  }

  /** Returns the offset of the body in the code section as it was read, or 0 if it was added. */
  public int address() {
    return address;
  }

  /** Returns a copy of the instructions, the last of which is {@code end}. */
  public byte[] instructions() {
    return instructions.clone();
  }

  /** Returns whether some bytes occur anywhere in the instructions. */
  public boolean contains(ByteOutput code) {
    byte[] wanted = code.toByteArray();
    for (int start = 0; start + wanted.length <= instructions.length; start++) {
      if (Arrays.equals(instructions, start, start + wanted.length, wanted, 0, wanted.length)) {
        return true;
      }
    }
    return false;
  }

  /** Replaces all instructions. The local variables stay. */
  public void setInstructions(byte[] newInstructions) {
    instructions = newInstructions.clone();
  }

  /** Inserts code at an offset in the instructions. */
  public void insert(int offset, ByteOutput code) {
    replace(offset, 0, code);
  }

  /** Replaces {@code length} bytes at an offset in the instructions. */
  public void replace(int offset, int length, ByteOutput code) {
    instructions =
        new ByteOutput()
            .bytes(Arrays.copyOfRange(instructions, 0, offset))
            .bytes(code.toByteArray())
            .bytes(Arrays.copyOfRange(instructions, offset + length, instructions.length))
            .toByteArray();
  }

  /** Returns the function's entry in the code section. */
  byte[] body() {
    return new ByteOutput().bytes(locals).bytes(instructions).toByteArray();
  }
}
