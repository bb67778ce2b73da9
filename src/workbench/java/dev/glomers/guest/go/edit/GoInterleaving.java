package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.STACK_POINTER;
import static dev.glomers.guest.go.edit.GoAbi.WORD_BYTES;
import static dev.glomers.guest.wasm.binary.Opcodes.CALL;
import static dev.glomers.guest.wasm.binary.Opcodes.DROP;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.FUNCTION_TYPE;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_ADD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_SHR_U;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;
import static dev.glomers.guest.wasm.binary.Opcodes.RETURN;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.Instructions;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.regex.Pattern;

/**
 * Adds the points at which the fault {@code interleaving} switches goroutines. The fewer points a
 * handler has, the likelier is each order of two handlers. The points are therefore only at the
 * calls that the node's own code makes, and at those that Go makes while it writes to a map or
 * encodes one:
 *
 * <ul>
 *   <li>Before an ordinary call, the code may request a preemption as {@link GoPreemption} does.
 *       The callee's {@link GoStackCheck} then suspends the goroutine. If the callee has no check,
 *       the request stays pending until the next one, as a request of Go's own scheduler does.
 *   <li>After an operation on a lock or an atomic variable, the next stack check may come too late.
 *       The code therefore calls {@code morestack} itself, as a failed stack check does, and passes
 *       the return address of the call that has just ended. Go can resume a goroutine at that
 *       address, and knows which pointers are live there.
 * </ul>
 */
final class GoInterleaving {
  static final String MORESTACK = "runtime.morestack_noctxt";

  /** The usual packages of Go's library, Maelstrom's library, and routines without a package. */
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(bufio|bytes|cmp|context|crypto|encoding|errors|fmt|internal|io|iter|log|math|net|os"
              + "|reflect|regexp|runtime|slices|sort|strconv|strings|sync|syscall|time|type"
              + "|unicode|vendor)(_\\w*)?\\.|github\\.com_jepsen_io_maelstrom_|\\w*$");

  /**
   * The functions that write to a map, or iterate over one to encode it as JSON. Go ends the
   * program if it notices that a write overlaps with another access.
   */
  private static final Pattern MAP_ACCESS =
      Pattern.compile(
          "runtime\\.map(assign|delete)|internal_runtime_maps\\.__Map_\\.(PutSlot|Delete)"
              + "|reflect\\.(mapIterNext|mapiternext)");

  /**
   * The functions after which a goroutine may be suspended. None may return a pointer, because the
   * garbage collector does not see a result that the caller has yet to fetch. The comparison of
   * keys is the only call during most writes to a large map.
   */
  private static final Pattern SWITCHES_AFTER_RETURN =
      Pattern.compile(
          "(internal_)?sync\\.__(RW)?Mutex_\\.(Try)?R?(Lock|Unlock)"
              + "|sync_atomic\\.([A-Za-z]+(Int|Uint)(32|64)|__(Bool|(Int|Uint)(32|64))_\\.\\w+)"
              + "|runtime\\.memequal");

  /** The only call between the load and the store of an {@code append}. It is rare. */
  private static final String GROW_SLICE = "runtime.growslice";

  /** A point with the rarity r is used 2 to the power of r times less often than one with 0. */
  private static final int RARITY_INSIDE_ACCESS = 0;

  private static final int RARITY_AFTER_RETURN = 1;
  private static final int RARITY_OF_OTHER_CALLS = 3;

  /**
   * The probability halves whenever a step has had another 2 to the power of this number of
   * switches. A long loop would otherwise exceed the time limit of a step.
   */
  private static final int LOG_OF_SWITCHES_PER_HALVING = 11;

  private final WasmBinary module;
  private final int threshold;
  private final int maybePreempt;
  private final int count;
  private final int maybeSuspend;

  private GoInterleaving(WasmBinary module, int maybePreempt, int count) {
    this.module = module;
    this.maybePreempt = maybePreempt;
    this.count = count;
    threshold = module.addExportedGlobal("glomers.interleaving_threshold");
    maybeSuspend =
        module.addFunction(
            new ByteOutput().bytes(FUNCTION_TYPE, 2, I32, I32, 1, I32), maybeSuspend());
  }

  /** Edits a module, given the function and the counter that {@link GoPreemption} has added. */
  static void addTo(WasmBinary module, int maybePreempt, int count) {
    GoInterleaving edit = new GoInterleaving(module, maybePreempt, count);
    for (WasmFunction function : module.functions()) {
      boolean accessesMap = MAP_ACCESS.matcher(function.name()).lookingAt();
      if (accessesMap || !LIBRARY.matcher(function.name()).lookingAt()) {
        edit.editCalls(function, accessesMap);
      }
    }
  }

  private void editCalls(WasmFunction function, boolean accessesMap) {
    ByteInput in = new ByteInput(function.instructions());
    ByteOutput out = new ByteOutput();
    for (Instructions.Call call : Instructions.findCalls(function)) {
      String callee = module.function(call.callee()).map(WasmFunction::name).orElse("");
      out.bytes(in.readBytes(call.position() - in.position()));
      if (SWITCHES_AFTER_RETURN.matcher(callee).matches()) {
        out.bytes(in.readBytes(call.length()))
            .bytes(I32_CONST, accessesMap ? RARITY_INSIDE_ACCESS : RARITY_AFTER_RETURN, CALL)
            .unsigned(maybeSuspend);
      } else if (call.callee() != maybePreempt && !callee.startsWith("runtime.morestack")) {
        boolean isInsideAccess = accessesMap || callee.equals(GROW_SLICE);
        out.bytes(GLOBAL_GET, threshold, IF, NO_RESULT)
            .bytes(draw(I32_CONST, isInsideAccess ? RARITY_INSIDE_ACCESS : RARITY_OF_OTHER_CALLS))
            .bytes(DROP, END);
      }
    }
    function.setInstructions(out.bytes(in.readRemaining()).toByteArray());
  }

  /** Returns the code for {@code maybePreempt(threshold >> rarity >> halvings)}. */
  private byte[] draw(int... pushRarity) {
    return new ByteOutput()
        .bytes(GLOBAL_GET, threshold)
        .bytes(pushRarity)
        .bytes(I32_SHR_U)
        .bytes(GLOBAL_GET, count, I32_CONST, LOG_OF_SWITCHES_PER_HALVING, I32_SHR_U, I32_SHR_U)
        .bytes(CALL)
        .unsigned(maybePreempt)
        .toByteArray();
  }

  /**
   * Returns the code of the function that runs after a call. Its first parameter is the callee's
   * result in WebAssembly, which is 1 if the goroutine is being suspended. Its second parameter is
   * the rarity. Its result replaces that of the callee.
   */
  private ByteOutput maybeSuspend() {
    return new ByteOutput()
        .unsigned(0) // No local variables
        // if the callee has suspended the goroutine { return 1 }
        .bytes(LOCAL_GET, 0, IF, NO_RESULT, I32_CONST, 1, RETURN, END)
        // if threshold != 0 && maybePreempt(...) {
        .bytes(GLOBAL_GET, threshold, IF, NO_RESULT)
        .bytes(draw(LOCAL_GET, 1))
        .bytes(IF, NO_RESULT)
        // Push the return address again, which is still in the memory below the stack pointer.
        .bytes(GLOBAL_GET, STACK_POINTER, I32_CONST)
        .signed(-WORD_BYTES)
        .bytes(I32_ADD, GLOBAL_SET, STACK_POINTER)
        // return morestack() }
        .bytes(I32_CONST, 0, CALL)
        .unsigned(module.indexOf(module.function(MORESTACK).orElseThrow()))
        .bytes(RETURN, END, END)
        .bytes(I32_CONST, 0, END);
  }
}
