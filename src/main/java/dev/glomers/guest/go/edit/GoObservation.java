package dev.glomers.guest.go.edit;

import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import java.util.regex.Pattern;

/**
 * Prepares a Go module for {@code go-observer.mjs}, which reads the stacks of its goroutines. The
 * module exports two of Go's registers, and a few functions report their calls with {@link
 * GoAbi#reportCall}. They do so only while the engine observes the guest, and touch nothing of
 * Go's.
 */
final class GoObservation {
  /**
   * The versions whose tables and structures the observer can read. Their layout cannot be
   * confirmed from the module, so a later version must be tested and then added here.
   */
  private static final Pattern KNOWN_VERSION = Pattern.compile("go1\\.2[1-6](?!\\d)");

  /** The functions that report their calls. {@code go-observer.mjs} has the same descriptors. */
  private enum Hook {
    READY(-101, "runtime.runqput"),
    DECODE(-102, "encoding_json.__decodeState_.unmarshal"),
    SELECT(-103, "runtime.selectgo"),
    RANGE_OVER_CHANNEL(-104, "runtime.chanrecv2"),
    HANDLE(-105, "github.com_jepsen_io_maelstrom_demo_go.__Node_.handleMessage");

    private final int descriptor;
    private final String function;

    Hook(int descriptor, String function) {
      this.descriptor = descriptor;
      this.function = function;
    }
  }

  private GoObservation() {}

  /** Edits a module whose {@link GoAbi} is known. */
  static void addIfVersionIsKnown(WasmBinary module) {
    if (!KNOWN_VERSION.matcher(module.producerVersion("Go").orElse("")).lookingAt()) {
      return;
    }
    module.exportGlobal("glomers.stack_pointer", GoAbi.STACK_POINTER);
    module.exportGlobal("glomers.running_goroutine", GoAbi.G);
    int isObserved = module.addExportedGlobal("glomers.is_observed");
    for (Hook hook : Hook.values()) {
      ByteOutput reportIfObserved =
          new ByteOutput()
              .bytes(GLOBAL_GET, isObserved, IF, NO_RESULT)
              .bytes(GoAbi.reportCall(module, hook.descriptor).toByteArray())
              .bytes(END);
      module.function(hook.function).ifPresent(function -> function.insert(0, reportIfObserved));
    }
  }
}
