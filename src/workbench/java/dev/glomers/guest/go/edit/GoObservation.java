package dev.glomers.guest.go.edit;

import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import java.util.List;

/**
 * Prepares a Go module for {@code go-observer.mjs}, which reads the stacks of its goroutines. The
 * module exports two of Go's registers, and a few functions report their calls with {@link
 * GoAbi#reportCall}. They do so only while the engine observes the guest, and touch nothing of
 * Go's.
 */
final class GoObservation {
  /** The functions that report their calls. {@code go-observer.mjs} has the same descriptors. */
  private enum Hook {
    READY(-101, "runtime.runqput"),
    // The first may be inlined where it is only a wrapper of the second.
    UNMARSHAL(-102, "encoding_json.Unmarshal", "encoding_json_v2.Unmarshal"),
    SELECT(-103, "runtime.selectgo"),
    RANGE_OVER_CHANNEL(-104, "runtime.chanrecv2"),
    HANDLE(-105, "github.com_jepsen_io_maelstrom_demo_go.__Node_.handleMessage"),
    DECODE(-106, "encoding_json.__Decoder_.Decode"),
    READ_FROM_MEMORY(
        -107, "bytes.__Reader_.Read", "bytes.__Buffer_.Read", "strings.__Reader_.Read"),
    EXECUTE(-108, "runtime.execute"),
    YIELD(-109, "runtime.goschedImpl");

    private final int descriptor;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> functions;

    Hook(int descriptor, String... functions) {
      this.descriptor = descriptor;
      this.functions = List.of(functions);
    }
  }

  private GoObservation() {}

  /** Edits a module whose {@link GoAbi} is known. The observer validates the runtime's tables. */
  static void addTo(WasmBinary module) {
    module.exportGlobal("glomers.stack_pointer", GoAbi.STACK_POINTER);
    module.exportGlobal("glomers.running_goroutine", GoAbi.G);
    int isObserved = module.addExportedGlobal("glomers.is_observed");
    for (Hook hook : Hook.values()) {
      ByteOutput reportIfObserved =
          new ByteOutput()
              .bytes(GLOBAL_GET, isObserved, IF, NO_RESULT)
              .bytes(GoAbi.reportCall(module, hook.descriptor).toByteArray())
              .bytes(END);
      for (String name : hook.functions) {
        module.function(name).ifPresent(function -> function.insert(0, reportIfObserved));
      }
    }
  }
}
