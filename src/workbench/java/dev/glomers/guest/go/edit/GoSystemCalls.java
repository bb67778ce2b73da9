package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.ALIGN_8;
import static dev.glomers.guest.go.edit.GoAbi.STACK_POINTER;
import static dev.glomers.guest.go.edit.GoAbi.WORD_BYTES;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_WRAP_I64;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_EXTEND_I32_U;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_LOAD32_S;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_STORE;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_STORE32;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the code with which Go imitates system calls that WASI lacks, where that imitation would
 * break a correct node. The edits need a module whose {@link GoAbi} is known.
 */
final class GoSystemCalls {
  /** Disables inlining of the package {@code syscall}. A plain build inlines {@code Getpid}. */
  static final String KEEP_SYSTEM_CALLS = "-gcflags=syscall=-l";

  private static final String GETPID = "syscall.Getpid";

  private static final int PROCESSOR_COUNT = 4;

  private GoSystemCalls() {}

  /**
   * {@code signal.Notify} waits for signals in a busy loop, which would keep the node from ever
   * reading its input. This edit makes that loop, and the function that waits for it, return.
   */
  static void endSignalLoops(WasmBinary module) {
    for (String name : List.of("os_signal.loop", "os_signal.signalWaitUntilIdle")) {
      module
          .function(name)
          .ifPresent(loop -> loop.setInstructions(GoAbi.function(new ByteOutput())));
    }
  }

  /**
   * {@code os.Getpid} returns 3 on every node. This edit makes it return a number that the adapter
   * draws for each guest.
   *
   * @return false if the module has no such function
   */
  static boolean replaceGetpid(WasmBinary module) {
    Optional<WasmFunction> getpid = module.function(GETPID);
    if (getpid.isPresent()) {
      int processId = module.addExportedGlobal("glomers.process_id");
      ByteOutput storeResult =
          new ByteOutput()
              .bytes(GLOBAL_GET, STACK_POINTER, GLOBAL_GET, processId, I64_EXTEND_I32_U)
              .bytes(I64_STORE, ALIGN_8, WORD_BYTES);
      getpid.get().setInstructions(GoAbi.function(storeResult));
    }
    return getpid.isPresent();
  }

  /**
   * Returns whether a module may call {@code Getpid}. An inlined call leaves no trace, but the
   * module's data names the flags of its build, and all functions that were not inlined.
   */
  static boolean mayCallGetpid(WasmBinary module) {
    return !module.dataContains(KEEP_SYSTEM_CALLS) || module.dataContains(GETPID);
  }

  /**
   * {@code runtime.NumCPU} returns 1, so a pool with half as many workers would be empty. This edit
   * makes it return 4. Go still uses one processor, because the adapter sets {@code GOMAXPROCS}.
   *
   * <p>A module has no names for its variables. The number of processors is the only variable that
   * {@code osinit} sets to 1 and that {@code schedinit} then reads.
   */
  static void raiseProcessorCount(WasmBinary module) {
    Optional<WasmFunction> osinit = module.function("runtime.osinit");
    Optional<WasmFunction> schedinit = module.function("runtime.schedinit");
    if (osinit.isEmpty() || schedinit.isEmpty()) {
      return;
    }
    List<StoreOfOne> stores =
        findStoresOfOne(osinit.get()).stream()
            .filter(store -> schedinit.get().contains(store.loadOfSameVariable()))
            .toList();
    if (stores.size() == 1) {
      ByteOutput count = new ByteOutput().signed(PROCESSOR_COUNT);
      osinit.get().replace(stores.get(0).offsetOfValue(), 1, count);
    }
  }

  /** An assignment of 1 to the 32-bit variable at an address. */
  private record StoreOfOne(long address, int offsetOfValue) {
    ByteOutput loadOfSameVariable() {
      return new ByteOutput().bytes(I64_CONST).signed(address).bytes(I32_WRAP_I64, I64_LOAD32_S);
    }
  }

  private static List<StoreOfOne> findStoresOfOne(WasmFunction function) {
    List<StoreOfOne> stores = new ArrayList<>();
    ByteInput in = new ByteInput(function.instructions());
    while (in.hasRemaining()) {
      if (in.readByte() == I64_CONST) {
        long address = in.readSigned();
        if (in.skipIfNext(I32_WRAP_I64, I64_CONST, 1, I64_STORE32)) {
          stores.add(new StoreOfOne(address, in.position() - 2));
        }
      }
    }
    return stores;
  }
}
