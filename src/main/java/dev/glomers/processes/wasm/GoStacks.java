package dev.glomers.processes.wasm;

import static dev.glomers.processes.wasm.Opcodes.I32_WRAP_I64;
import static dev.glomers.processes.wasm.Opcodes.I64_CONST;
import static dev.glomers.processes.wasm.Opcodes.I64_STORE32;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Makes a Go module faster by starting each goroutine with a stack of 8 KiB instead of 2 KiB.
 *
 * <p>A node usually starts a goroutine for each message, and decoding JSON outgrows the small stack
 * twice. Each time, Go copies the stack and adjusts every pointer in it. Avoiding those copies
 * saves a tenth of the engine's time. Stacks still grow and shrink as they do natively.
 */
final class GoStacks {
  private static final int DEFAULT_STACK_BYTES = 2048;
  private static final int LARGER_STACK_BYTES = 8192;

  /** The function that allocates the stack of a new goroutine. */
  private static final String CREATE_GOROUTINE = "runtime.newproc1";

  /**
   * The function that updates the variable {@code startingStackSize} after a garbage collection.
   * That variable determines the stack of a goroutine that is reused.
   */
  private static final String ADAPT_STACK_SIZE = "runtime.gcComputeStartingStackSize";

  private GoStacks() {}

  /** Edits a module that a known version of Go has built. */
  static void enlarge(WasmBinary module) {
    module
        .functionNames()
        .forEach(
            (position, name) -> {
              byte[] body = module.bodies().get(position);
              if (name.equals(ADAPT_STACK_SIZE)) {
                findVariable(body).ifPresent(address -> initializeVariable(module, address));
              }
              if (name.equals(ADAPT_STACK_SIZE) || name.equals(CREATE_GOROUTINE)) {
                module.bodies().set(position, withLargerConstants(body));
              }
            });
  }

  /** Returns the address of the variable to which a function assigns the default size. */
  private static OptionalInt findVariable(byte[] body) {
    ByteInput in = new ByteInput(body);
    GoPrologue.read(in);
    while (skipToNextConstant(in)) {
      int address = in.readUnsigned();
      if (in.skipIfNext(I32_WRAP_I64, I64_CONST)
          && in.readUnsigned() == DEFAULT_STACK_BYTES
          && in.skipIfNext(I64_STORE32, 2, 0)) {
        return OptionalInt.of(address);
      }
    }
    return OptionalInt.empty();
  }

  private static void initializeVariable(WasmBinary module, int address) {
    ByteBuffer value = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    module.addData(address, value.putInt(LARGER_STACK_BYTES).array());
  }

  /** Returns a function in which every constant with the default size has the larger size. */
  private static byte[] withLargerConstants(byte[] body) {
    ByteInput in = new ByteInput(body);
    GoPrologue.read(in);
    ByteOutput out = new ByteOutput();
    int copiedUpTo = 0;
    while (skipToNextConstant(in)) {
      int valueStart = in.position();
      if (in.readUnsigned() == DEFAULT_STACK_BYTES) {
        out.bytes(Arrays.copyOfRange(body, copiedUpTo, valueStart)).signed(LARGER_STACK_BYTES);
        copiedUpTo = in.position();
      }
    }
    return out.bytes(Arrays.copyOfRange(body, copiedUpTo, body.length)).toByteArray();
  }

  /** Moves to the value of the next {@code i64.const}, and returns whether there is one. */
  private static boolean skipToNextConstant(ByteInput in) {
    while (in.hasRemaining()) {
      int opcode = in.readByte();
      if (opcode == I64_CONST) {
        return true;
      }
      if (!Opcodes.skipOperands(opcode, in)) {
        return false;
      }
    }
    return false;
  }
}
