package dev.glomers.guest.rust;

import static dev.glomers.guest.wasm.binary.Opcodes.CALL;
import static dev.glomers.guest.wasm.binary.Opcodes.DROP;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Edits two functions of Rust's library, if a module has them under their usual names. {@code
 * adapter.mjs} is the counterpart of both edits.
 */
final class RustEdits {
  /** Matches {@code std::process::id} in both of Rust's schemes for mangling names. */
  private static final Pattern PROCESS_ID =
      Pattern.compile("_ZN3std7process2id17h\\w+|_RNvNtCs\\w+_3std7process2id");

  private static final int GETENV_DESCRIPTOR = -1;

  private RustEdits() {}

  static void applyTo(WasmBinary module) {
    module.functions().stream()
        .filter(function -> PROCESS_ID.matcher(function.name()).matches())
        .findFirst()
        .ifPresent(function -> returnProcessId(module, function));
    module.function("getenv").ifPresent(function -> reportVariable(module, function));
  }

  /** WASI has no process IDs, so the function would panic. */
  private static void returnProcessId(WasmBinary module, WasmFunction function) {
    int global = module.addExportedGlobal("glomers.process_id");
    function.setInstructions(
        new ByteOutput().bytes(GLOBAL_GET).unsigned(global).bytes(END).toByteArray());
  }

  /** A node that misses one of the user's variables may fail although it is correct. */
  private static void reportVariable(WasmBinary module, WasmFunction getenv) {
    List<String> imports = module.imports().stream().map(WasmBinary.Import::name).toList();
    if (imports.contains("fd_write")) {
      ByteOutput report = new ByteOutput().bytes(I32_CONST).signed(GETENV_DESCRIPTOR);
      report.bytes(LOCAL_GET, 0, I32_CONST, 0, I32_CONST, 0);
      getenv.insert(0, report.bytes(CALL).unsigned(imports.indexOf("fd_write")).bytes(DROP));
    }
  }
}
