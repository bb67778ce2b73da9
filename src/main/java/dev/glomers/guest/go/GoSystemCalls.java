package dev.glomers.guest.go;

import static dev.glomers.guest.wasm.Opcodes.END;
import static dev.glomers.guest.wasm.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.Opcodes.GLOBAL_SET;
import static dev.glomers.guest.wasm.Opcodes.I32_ADD;
import static dev.glomers.guest.wasm.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.Opcodes.I64_CONST;
import static dev.glomers.guest.wasm.Opcodes.I64_EXTEND_I32_U;
import static dev.glomers.guest.wasm.Opcodes.I64_STORE;
import static dev.glomers.guest.wasm.Opcodes.I64_STORE32;

import dev.glomers.guest.wasm.ByteInput;
import dev.glomers.guest.wasm.ByteOutput;
import dev.glomers.guest.wasm.WasmBinary;
import java.util.Set;

/**
 * Replaces the functions with which Go imitates system calls that WASI lacks, where that imitation
 * would break a correct node. A function that a later version of Go renames stays unchanged.
 *
 * <ul>
 *   <li>{@code signal.Notify} waits for signals in a busy loop, which would keep the node from ever
 *       reading its input. The replacement returns at once.
 *   <li>{@code os.Getpid} returns 3 on every node. The replacement returns a number that the engine
 *       draws for each guest. A plain {@code go build} inlines the 3, so this replacement needs the
 *       flag of {@link GoCompiler}.
 *   <li>{@code runtime.NumCPU} returns 1, so a pool with half as many workers would be empty. The
 *       replacement returns 4. Go still uses one processor, because the engine sets {@code
 *       GOMAXPROCS}.
 * </ul>
 */
public final class GoSystemCalls {
  /** The functions that wait for a signal, or wait for the goroutine that waits for a signal. */
  private static final Set<String> BUSY_LOOPS =
      Set.of("os_signal.loop", "os_signal.signalWaitUntilIdle");

  private static final String GETPID = "syscall.Getpid";

  /** The function that stores the number of processors in the variable that NumCPU reads. */
  private static final String INITIALIZE_RUNTIME = "runtime.osinit";

  private static final byte PROCESSOR_COUNT = 4;

  /** The index of the global variable that holds the top of the goroutine's stack. */
  private static final int STACK_POINTER = 0;

  /** The return address is on top of the stack, and a function's result lies below it. */
  private static final int RETURN_ADDRESS_BYTES = 8;

  private GoSystemCalls() {}

  /**
   * Returns whether a Go module may call {@code Getpid} in a form that cannot be replaced. An
   * inlined call leaves no trace, but the module's data names the flags of its build and all its
   * functions.
   */
  public static boolean mayHaveFixedProcessId(WasmBinary module) {
    if (module.functionNames().containsValue(GETPID)) {
      return false;
    }
    boolean mayBeInlined = !module.dataContains(GoCompiler.KEEP_SYSTEM_CALLS);
    boolean hasLostItsName = module.dataContains(GETPID);
    return mayBeInlined || hasLostItsName;
  }

  public static void replaceIn(WasmBinary module) {
    module
        .functionNames()
        .forEach(
            (position, name) -> {
              if (BUSY_LOOPS.contains(name)) {
                module.bodies().set(position, function(new ByteOutput()));
              } else if (name.equals(GETPID)) {
                int processId = module.addExportedGlobal("glomers.process_id");
                ByteOutput storeResult =
                    new ByteOutput()
                        .bytes(GLOBAL_GET, STACK_POINTER, GLOBAL_GET, processId, I64_EXTEND_I32_U)
                        .bytes(I64_STORE, 3, RETURN_ADDRESS_BYTES);
                module.bodies().set(position, function(storeResult));
              } else if (name.equals(INITIALIZE_RUNTIME)) {
                raiseProcessorCount(module.bodies().get(position));
              }
            });
  }

  /** Changes the constant of a function's only assignment of 1 to a 32-bit variable. */
  private static void raiseProcessorCount(byte[] body) {
    int[] storeOne = {I64_CONST, 1, I64_STORE32};
    ByteInput in = new ByteInput(body);
    if (in.skipPast(storeOne)) {
      int constantOffset = in.position() - storeOne.length + 1;
      if (!in.skipPast(storeOne)) {
        body[constantOffset] = PROCESSOR_COUNT;
      }
    }
  }

  /**
   * Returns a Go function that runs some code, pops the return address, and reports no unwinding.
   */
  private static byte[] function(ByteOutput code) {
    return new ByteOutput()
        .unsigned(0) // No local variables
        .bytes(code.toByteArray())
        .bytes(GLOBAL_GET, STACK_POINTER, I32_CONST, RETURN_ADDRESS_BYTES, I32_ADD)
        .bytes(GLOBAL_SET, STACK_POINTER, I32_CONST, 0, END)
        .toByteArray();
  }
}
