package dev.glomers.guest.wasm;

import static dev.glomers.guest.wasm.binary.Opcodes.ATOMIC_PREFIX;
import static dev.glomers.guest.wasm.binary.Opcodes.CALL;
import static dev.glomers.guest.wasm.binary.Opcodes.CALL_INDIRECT;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.FUNCTION_TYPE;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_ADD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_EQZ;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_OR;
import static dev.glomers.guest.wasm.binary.Opcodes.I64;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.NOP;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.Instructions;
import dev.glomers.guest.wasm.binary.Instructions.Atomic;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Prepares a module for wasi-threads, so that the engine's {@code threads.mjs} can run all its
 * threads in one instance, one at a time. Threads affect each other only through atomic
 * instructions, so each of those becomes the call of an added function:
 *
 * <ul>
 *   <li>{@code wait32} and {@code notify} call the engine, through the exported table of hooks.
 *   <li>Any other atomic instruction first counts down the exported time slice, and calls the third
 *       hook when that reaches zero. While the fault {@code interleaving} is active, an instruction
 *       that may access the state of the node always calls that hook.
 * </ul>
 *
 * <p>A call is padded to the length of the instruction that it replaces, so the module's debug
 * information stays valid. Each thread expects its own copy of the mutable global variables, such
 * as the stack pointer. They are exported, and the engine swaps their values.
 */
final class ThreadEdits {
  private static final int NOTIFY = 0x00;
  private static final int WAIT32 = 0x01;
  private static final int WAIT64 = 0x02;
  private static final int FIRST_LOAD = 0x10;

  /** The atomic accesses come in groups of seven: loads, stores, six updates, compare-exchange. */
  private static final int[] TYPES_IN_GROUP = {I32, I64, I32, I32, I64, I64, I64};

  private static final int LOAD_GROUP = 0;
  private static final int STORE_GROUP = 1;
  private static final int SUBTRACT_GROUP = 3;
  private static final int EXCHANGE_GROUP = 7;
  private static final int COMPARE_EXCHANGE_GROUP = 8;

  /** The indexes in the table of hooks. */
  private static final int WAIT_HOOK = 0;

  private static final int NOTIFY_HOOK = 1;
  private static final int TIME_SLICE_HOOK = 2;
  private static final int HOOK_COUNT = 3;

  /**
   * The functions of the C library, whose names are not mangled, and those of Rust's system layer,
   * threads and streams. They execute most atomic instructions, above all to allocate memory, but
   * hold no state of the node.
   */
  private static final Pattern RUNTIME_FUNCTION =
      Pattern.compile("(?!_ZN|_R)\\w+|(_ZN|_R[A-Za-z\\d]*_)3std(3sys|6thread|2io).*");

  /** An atomic instruction apart from its place. */
  private record Access(int opcode, int alignment, int offset, boolean mayAccessState) {}

  private final WasmBinary module;
  private final int hooks;
  private final int timeSlice;
  private final int interleaves;
  private final Map<Access, Integer> replacements = new HashMap<>();

  private ThreadEdits(WasmBinary module) {
    this.module = module;
    for (int global : module.mutableGlobals()) {
      module.exportGlobal("glomers.thread_global." + global, global);
    }
    hooks = module.addExportedTable("glomers.hooks", HOOK_COUNT);
    timeSlice = module.addExportedGlobal("glomers.time_slice");
    interleaves = module.addExportedGlobal("glomers.interleaves");
  }

  /** Edits a module that imports a shared memory. */
  static void applyTo(WasmBinary module) {
    module.defineImportedMemory();
    ThreadEdits edits = new ThreadEdits(module);
    // The start function initializes the memory before the engine can install its hooks.
    WasmFunction start = module.startFunction().orElse(null);
    module.functions().stream().filter(each -> !each.equals(start)).forEach(edits::replaceAtomics);
  }

  private void replaceAtomics(WasmFunction function) {
    byte[] code = function.instructions();
    boolean mayAccessState = !RUNTIME_FUNCTION.matcher(function.name()).matches();
    for (Atomic atomic : Instructions.findAtomics(function)) {
      // No C library uses wait64. On a private memory it traps, so the run gets no verdict.
      if (atomic.opcode() != WAIT64) {
        Access access =
            new Access(atomic.opcode(), atomic.alignment(), atomic.offset(), mayAccessState);
        int replacement = replacements.computeIfAbsent(access, this::addReplacement);
        byte[] call = new ByteOutput().bytes(CALL).unsigned(replacement).toByteArray();
        Arrays.fill(code, atomic.position(), atomic.position() + atomic.length(), (byte) NOP);
        System.arraycopy(call, 0, code, atomic.position(), call.length);
      }
    }
    function.setInstructions(code);
  }

  private int addReplacement(Access access) {
    return switch (access.opcode()) {
      case WAIT32 -> addCallOfHook(WAIT_HOOK, access.offset(), I32, I32, I64);
      case NOTIFY -> addCallOfHook(NOTIFY_HOOK, access.offset(), I32, I32);
      default -> addCountedAccess(access);
    };
  }

  /** Adds a function that passes its arguments to a hook, with the offset added to the address. */
  private int addCallOfHook(int hook, int offset, int... parameters) {
    ByteOutput type = functionType(parameters, I32);
    ByteOutput body = new ByteOutput().bytes(0, LOCAL_GET, 0, I32_CONST).signed(offset);
    body.bytes(I32_ADD);
    for (int parameter = 1; parameter < parameters.length; parameter++) {
      body.bytes(LOCAL_GET, parameter);
    }
    return module.addFunction(type, callHook(body, hook, type).bytes(END));
  }

  /** Adds a function that counts down the time slice, and then executes an atomic instruction. */
  private int addCountedAccess(Access access) {
    int group = (access.opcode() - FIRST_LOAD) / TYPES_IN_GROUP.length;
    int value = TYPES_IN_GROUP[Math.floorMod(access.opcode() - FIRST_LOAD, TYPES_IN_GROUP.length)];
    int[] parameters =
        switch (group) {
          case LOAD_GROUP -> new int[] {I32};
          case COMPARE_EXCHANGE_GROUP -> new int[] {I32, value, value};
          default -> new int[] {I32, value};
        };
    ByteOutput body = new ByteOutput().bytes(0);
    body.bytes(GLOBAL_GET).unsigned(timeSlice).bytes(I32_EQZ);
    // These instructions usually release a lock or a reference. A switch gains nothing before that.
    boolean releases = group == SUBTRACT_GROUP || group == EXCHANGE_GROUP;
    if (access.mayAccessState() && !releases) {
      body.bytes(GLOBAL_GET).unsigned(interleaves).bytes(I32_OR);
    }
    body.bytes(IF, NO_RESULT);
    callHook(body, TIME_SLICE_HOOK, functionType(new int[0])).bytes(END);
    body.bytes(GLOBAL_GET).unsigned(timeSlice).bytes(I32_CONST).signed(-1).bytes(I32_ADD);
    body.bytes(GLOBAL_SET).unsigned(timeSlice);
    for (int parameter = 0; parameter < parameters.length; parameter++) {
      body.bytes(LOCAL_GET, parameter);
    }
    body.bytes(ATOMIC_PREFIX).unsigned(access.opcode());
    body.unsigned(access.alignment()).unsigned(access.offset()).bytes(END);
    return module.addFunction(
        group == STORE_GROUP ? functionType(parameters) : functionType(parameters, value), body);
  }

  private ByteOutput callHook(ByteOutput body, int hook, ByteOutput type) {
    return body.bytes(I32_CONST, hook, CALL_INDIRECT)
        .unsigned(module.addType(type))
        .unsigned(hooks);
  }

  private static ByteOutput functionType(int[] parameters, int... results) {
    ByteOutput type = new ByteOutput().bytes(FUNCTION_TYPE, parameters.length).bytes(parameters);
    return type.bytes(results.length).bytes(results);
  }
}
