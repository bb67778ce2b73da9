package dev.glomers.guest.go;

import static dev.glomers.guest.wasm.Opcodes.END;
import static dev.glomers.guest.wasm.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.Opcodes.IF;
import static dev.glomers.guest.wasm.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.ByteOutput;
import dev.glomers.guest.wasm.WasmBinary;
import java.util.regex.Pattern;

/**
 * Prepares a Go module for {@code go-observer.mjs}, which reads the stacks of its goroutines. The
 * module exports two of Go's registers, and a few functions report their calls in the manner of
 * {@link GoStubs}. They do so only while the engine observes the guest, and touch nothing of Go's.
 */
public final class GoObservation {
  /** The versions whose tables {@code go-symbols.mjs} can read. */
  private static final Pattern KNOWN_VERSION = Pattern.compile("go1\\.2[1-6](?!\\d)");

  /** The indexes of the global variables that hold Go's registers {@code SP} and {@code g}. */
  private static final int STACK_POINTER = 0;

  private static final int G = 2;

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

  /**
   * Returns whether a known version of Go has built a module, and has kept its functions' names.
   */
  public static boolean isPossible(WasmBinary module) {
    return module
            .producerVersion("Go")
            .filter(v -> KNOWN_VERSION.matcher(v).lookingAt())
            .isPresent()
        && module.body(Hook.READY.function).isPresent();
  }

  /** Must follow the edits that expect an intact prologue. */
  public static void addTo(WasmBinary module) {
    module.exportGlobal("glomers.stack_pointer", STACK_POINTER);
    module.exportGlobal("glomers.running_goroutine", G);
    int isObserved = module.addExportedGlobal("glomers.is_observed");
    for (Hook hook : Hook.values()) {
      ByteOutput reportIfObserved =
          new ByteOutput()
              .bytes(GLOBAL_GET, isObserved, IF, NO_RESULT)
              .bytes(GoStubs.report(module, hook.descriptor).toByteArray())
              .bytes(END);
      module.prependCode(hook.function::equals, reportIfObserved);
    }
  }
}
