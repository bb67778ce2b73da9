package dev.glomers.processes.wasm;

import static dev.glomers.processes.wasm.Opcodes.END;
import static dev.glomers.processes.wasm.Opcodes.GLOBAL_GET;
import static dev.glomers.processes.wasm.Opcodes.GLOBAL_SET;
import static dev.glomers.processes.wasm.Opcodes.I32_ADD;
import static dev.glomers.processes.wasm.Opcodes.I32_CONST;

import java.util.Set;

/**
 * Makes {@code signal.Notify} harmless in a Go module. WASI has no signals, and Go waits for them
 * in a busy loop that would keep the node from ever reading its input. If a later version of Go
 * renames these functions, the module stays unchanged and is reported as spinning.
 */
final class GoSignals {
  /** The functions that wait for a signal, or wait for the goroutine that waits for a signal. */
  private static final Set<String> BUSY_LOOPS =
      Set.of("os_signal.loop", "os_signal.signalWaitUntilIdle");

  /** The index of the global variable that holds the top of the goroutine's stack. */
  private static final int STACK_POINTER = 0;

  /** A Go function that returns at once: it pops the return address, and reports no unwinding. */
  private static final byte[] EMPTY_FUNCTION =
      new ByteOutput()
          .unsigned(0) // No local variables
          .bytes(GLOBAL_GET, STACK_POINTER, I32_CONST, 8, I32_ADD, GLOBAL_SET, STACK_POINTER)
          .bytes(I32_CONST, 0, END)
          .toByteArray();

  private GoSignals() {}

  static void removeBusyLoops(WasmBinary module) {
    module
        .functionNames()
        .forEach(
            (position, name) -> {
              if (BUSY_LOOPS.contains(name)) {
                module.bodies().set(position, EMPTY_FUNCTION);
              }
            });
  }
}
