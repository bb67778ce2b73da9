package dev.glomers.guest.rust;

import static dev.glomers.guest.wasm.binary.Opcodes.CALL;
import static dev.glomers.guest.wasm.binary.Opcodes.DROP;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_STORE;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Edits five functions of Rust's library, if a module has them under their usual names. {@code
 * adapter.mjs} is the counterpart of these edits.
 */
final class RustEdits {
  /** Matches {@code std::process::id} in both of Rust's schemes for mangling names. */
  private static final Pattern PROCESS_ID =
      Pattern.compile("_ZN3std7process2id17h\\w+|_RNvNtCs\\w+_3std7process2id");

  /** Matches the method behind both {@code create_dir} and {@code create_dir_all}. */
  private static final String CREATE_DIRECTORY =
      "_(ZN3std2fs|R\\w+_3std2fs\\w+_)10DirBuilder7__?create(17h\\w+)?";

  private static final int GETENV_DESCRIPTOR = -1;
  private static final int ENVIRON_DESCRIPTOR = -2;
  private static final int DIR_BUILDER_DESCRIPTOR = -3;

  /** The C string "/tmp", which is the engine's working directory, as a little-endian number. */
  private static final long WORKING_DIRECTORY = 0x706d742fL;

  /** An address that holds nothing before {@code main} starts, in either layout of the memory. */
  private static final int SCRATCH_ADDRESS = 16;

  private RustEdits() {}

  static void applyTo(WasmBinary module) {
    module.functions().stream()
        .filter(function -> PROCESS_ID.matcher(function.name()).matches())
        .findFirst()
        .ifPresent(function -> returnProcessId(module, function));
    module.function("chdir").ifPresent(chdir -> enterWorkingDirectory(module, chdir));
    // A run has no verdict if the node has missed one of the user's variables.
    reportCalls(module, "getenv", GETENV_DESCRIPTOR, LOCAL_GET, 0);
    reportCalls(module, "__wasilibc_get_environ", ENVIRON_DESCRIPTOR, I32_CONST, 0);
    // The first argument is the address of the result, and the second is the builder.
    reportCalls(module, CREATE_DIRECTORY, DIR_BUILDER_DESCRIPTOR, LOCAL_GET, 1);
  }

  /** WASI has no process IDs, so the function would panic. */
  private static void returnProcessId(WasmBinary module, WasmFunction function) {
    int global = module.addExportedGlobal("glomers.process_id");
    function.setInstructions(
        new ByteOutput().bytes(GLOBAL_GET).unsigned(global).bytes(END).toByteArray());
  }

  /** WASI's C library ignores {@code PWD}, and would start the node in the root directory. */
  private static void enterWorkingDirectory(WasmBinary module, WasmFunction chdir) {
    ByteOutput call = new ByteOutput().bytes(I32_CONST, SCRATCH_ADDRESS, I64_CONST);
    call.signed(WORKING_DIRECTORY).bytes(I64_STORE, 0, 0, I32_CONST, SCRATCH_ADDRESS);
    call.bytes(CALL).unsigned(module.indexOf(chdir)).bytes(DROP);
    module.function("__main_void").ifPresent(main -> main.insert(0, call));
  }

  /**
   * Makes a function report each of its calls to the adapter.
   *
   * @param name a regular expression for the name of the function
   * @param argument the instruction that yields the value to report
   */
  private static void reportCalls(WasmBinary module, String name, int descriptor, int... argument) {
    List<String> imports = module.imports().stream().map(WasmBinary.Import::name).toList();
    if (imports.contains("fd_write")) {
      ByteOutput report = new ByteOutput().bytes(I32_CONST).signed(descriptor);
      report.bytes(argument).bytes(I32_CONST, 0, I32_CONST, 0);
      report.bytes(CALL).unsigned(imports.indexOf("fd_write")).bytes(DROP);
      Pattern names = Pattern.compile(name);
      module.functions().stream()
          .filter(function -> names.matcher(function.name()).matches())
          .forEach(function -> function.insert(0, report));
    }
  }
}
