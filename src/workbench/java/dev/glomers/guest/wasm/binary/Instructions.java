package dev.glomers.guest.wasm.binary;

import java.util.ArrayList;
import java.util.List;

/** Finds certain instructions in a function, for which all others have to be decoded too. */
public final class Instructions {
  private static final int MISCELLANEOUS_PREFIX = 0xfc;
  private static final int VECTOR_PREFIX = 0xfd;
  private static final int FENCE = 0x03;

  /**
   * An instruction that accesses the memory atomically.
   *
   * @param position the offset of its first byte in the function's instructions
   * @param opcode the number that follows {@link Opcodes#ATOMIC_PREFIX}
   * @param offset the constant that it adds to its address
   */
  public record Atomic(int position, int length, int opcode, int alignment, int offset) {}

  /** A direct call of the function whose index is {@code callee}. */
  public record Call(int position, int length, int callee) {}

  private Instructions() {}

  /** Returns the atomic instructions of a function, in their order. */
  public static List<Atomic> findAtomics(WasmFunction function) {
    List<Atomic> atomics = new ArrayList<>();
    ByteInput in = new ByteInput(function.instructions());
    while (in.hasRemaining()) {
      int position = in.position();
      int opcode = in.readByte();
      if (opcode != Opcodes.ATOMIC_PREFIX) {
        skipImmediates(opcode, in);
      } else if (!in.skipIfNext(FENCE, 0)) {
        int operation = in.readUnsigned();
        int alignment = in.readUnsigned();
        int offset = in.readUnsigned();
        atomics.add(new Atomic(position, in.position() - position, operation, alignment, offset));
      }
    }
    return atomics;
  }

  /** Returns the indexes of the functions that a function calls directly. */
  public static List<Integer> findCallees(WasmFunction function) {
    return findCalls(function).stream().map(Call::callee).toList();
  }

  /** Returns the direct calls of a function, in their order. */
  public static List<Call> findCalls(WasmFunction function) {
    List<Call> calls = new ArrayList<>();
    ByteInput in = new ByteInput(function.instructions());
    while (in.hasRemaining()) {
      int position = in.position();
      int opcode = in.readByte();
      if (opcode == Opcodes.CALL) {
        int callee = in.readUnsigned();
        calls.add(new Call(position, in.position() - position, callee));
      } else {
        skipImmediates(opcode, in);
      }
    }
    return calls;
  }

  /** Skips the rest of an instruction whose opcode has been read. */
  public static void skipImmediates(int opcode, ByteInput in) {
    switch (opcode) {
      case 0x02, 0x03, 0x04, 0x06 -> skipNumbers(in, 1); // The type of a block
      case 0x07, 0x08, 0x09, 0x18 -> skipNumbers(in, 1); // Exceptions
      case 0x0c, 0x0d, 0x10, 0x12, 0xd0, 0xd2 -> skipNumbers(in, 1); // Branches, calls, references
      case 0x20, 0x21, 0x22, 0x23, 0x24, 0x25, 0x26 -> skipNumbers(in, 1); // Variables and tables
      case 0x3f, 0x40, 0x41, 0x42 -> skipNumbers(in, 1); // The memory's size, integer constants
      case 0x11, 0x13 -> skipNumbers(in, 2); // Indirect calls
      case 0x0e -> skipNumbers(in, in.readUnsigned() + 1); // br_table
      case 0x1c -> skipNumbers(in, in.readUnsigned()); // select with types
      case 0x1f -> skipTryTable(in);
      case 0x43 -> in.readBytes(Float.BYTES);
      case 0x44 -> in.readBytes(Double.BYTES);
      case MISCELLANEOUS_PREFIX -> skipMiscellaneous(in);
      case Opcodes.ATOMIC_PREFIX -> skipNumbers(in, in.readUnsigned() == FENCE ? 1 : 2);
      case VECTOR_PREFIX -> skipVector(in);
      default -> skipNumbers(in, opcode >= 0x28 && opcode <= 0x3e ? 2 : 0); // Loads and stores
    }
  }

  private static void skipTryTable(ByteInput in) {
    skipNumbers(in, 1);
    for (int clauses = in.readUnsigned(); clauses > 0; clauses--) {
      boolean hasTag = in.readByte() < 2;
      skipNumbers(in, hasTag ? 2 : 1);
    }
  }

  private static void skipMiscellaneous(ByteInput in) {
    switch (in.readUnsigned()) {
      case 8, 10, 12, 14 -> skipNumbers(in, 2); // init and copy, of a memory or a table
      case 9, 11, 13, 15, 16, 17 -> skipNumbers(in, 1); // drop, fill, grow and size
      default -> {} // Conversions
    }
  }

  private static void skipVector(ByteInput in) {
    int opcode = in.readUnsigned();
    boolean accessesLaneInMemory = opcode >= 84 && opcode <= 91;
    if (opcode <= 11 || accessesLaneInMemory || opcode == 92 || opcode == 93) {
      skipNumbers(in, 2);
    }
    if (opcode == 12 || opcode == 13) {
      in.readBytes(16); // A constant, or the lanes of a shuffle
    } else if (accessesLaneInMemory || (opcode >= 21 && opcode <= 34)) {
      in.readByte(); // A lane
    }
  }

  private static void skipNumbers(ByteInput in, int count) {
    for (int skipped = 0; skipped < count; skipped++) {
      in.readSigned();
    }
  }
}
