package dev.glomers.guest.go.edit;

import static dev.glomers.guest.go.edit.GoAbi.ALIGN_4;
import static dev.glomers.guest.go.edit.GoAbi.ALIGN_8;
import static dev.glomers.guest.go.edit.GoAbi.G;
import static dev.glomers.guest.go.edit.GoStackCheck.STACKGUARD_OFFSET_IN_G;
import static dev.glomers.guest.wasm.binary.Opcodes.BR_IF;
import static dev.glomers.guest.wasm.binary.Opcodes.CALL;
import static dev.glomers.guest.wasm.binary.Opcodes.DROP;
import static dev.glomers.guest.wasm.binary.Opcodes.END;
import static dev.glomers.guest.wasm.binary.Opcodes.FUNCTION_TYPE;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.GLOBAL_SET;
import static dev.glomers.guest.wasm.binary.Opcodes.I32;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_ADD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_EQ;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_GE_U;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_LOAD;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_MUL;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_SHR_U;
import static dev.glomers.guest.wasm.binary.Opcodes.I32_WRAP_I64;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_CONST;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_LOAD;
import static dev.glomers.guest.wasm.binary.Opcodes.I64_STORE;
import static dev.glomers.guest.wasm.binary.Opcodes.IF;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_GET;
import static dev.glomers.guest.wasm.binary.Opcodes.LOCAL_TEE;
import static dev.glomers.guest.wasm.binary.Opcodes.NO_RESULT;

import dev.glomers.guest.wasm.binary.ByteInput;
import dev.glomers.guest.wasm.binary.ByteOutput;
import dev.glomers.guest.wasm.binary.WasmBinary;
import dev.glomers.guest.wasm.binary.WasmFunction;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Adds seeded preemption of goroutines to a Go module. In WebAssembly, Go switches goroutines only
 * when one of them blocks, which hides data races.
 *
 * <p>Most Go functions begin with a {@link GoStackCheck}, which reads the field {@code stackguard0}
 * of the running goroutine. Natively, Go's scheduler preempts a goroutine by writing a special
 * value to that field. This class inserts code before the comparison that does the same at random:
 *
 * <pre>{@code
 * if threshold != 0 {
 *     random = random*MULTIPLIER + INCREMENT
 *     if random < threshold>>rarity && count < limit && g != g.m.g0 {
 *         g.stackguard0 = stackPreempt
 *         count++
 *     }
 * }
 * }</pre>
 *
 * <p>Go's runtime still decides whether a switch is safe, so every resulting schedule is one that a
 * native program could have. The adapter sets {@code threshold}, {@code random} and {@code limit}
 * before each step. The threshold is 0 without the fault, and the inserted code then touches
 * nothing of Go's.
 *
 * <p>The inserted code depends on the layout of the runtime's structures. {@link #findObstacle}
 * therefore confirms that the runtime's own code uses the same layout, whatever its version is.
 */
final class GoPreemption {
  private static final int M_OFFSET_IN_G = 48;
  private static final int G0_OFFSET_IN_M = 0;
  private static final long STACK_PREEMPT = -1314;

  /** The constants of a linear congruential generator, from Numerical Recipes. */
  private static final int MULTIPLIER = 1_664_525;

  private static final int INCREMENT = 1_013_904_223;

  /** The functions that Go calls in the middle of changing a map or a slice. */
  private static final Pattern INSIDE_UPDATE =
      Pattern.compile("internal_runtime_maps\\.|runtime\\.(hashGrow|growWork|evacuate|growslice)");

  /** Packages that make most calls but share no state, so that preemption in them finds nothing. */
  private static final Pattern UNINTERESTING =
      Pattern.compile(
          "(bytes|encoding|fmt|internal|math|reflect|runtime|slices|sort|strconv|strings|syscall"
              + "|time|type|unicode)(_\\w*)?\\.");

  /** Other functions are preempted 2 to the power of this number times less often than updates. */
  private static final int RARITY_OUTSIDE_UPDATES = 2;

  private GoPreemption() {}

  /** Returns why preemption cannot be added to a module, or empty if it can. */
  static Optional<String> findObstacle(WasmBinary module) {
    if (!module.hasFunctionNames()) {
      return Optional.of("this module has no function names; build it without -ldflags=-s");
    }
    if (!hasKnownLayout(module)) {
      return Optional.of(
          "the runtime of %s differs from the ones that Glomers knows"
              .formatted(module.producerVersion("Go").orElse("this module")));
    }
    return Optional.empty();
  }

  /** Looks for each offset and constant of the inserted code in a function that must use it. */
  private static boolean hasKnownLayout(WasmBinary module) {
    return module.function("runtime.morestack").filter(GoPreemption::beginsByLoadingG0).isPresent()
        && module.function(GoInterleaving.MORESTACK).isPresent()
        && module.function("runtime.newstack").filter(GoPreemption::usesStackPreempt).isPresent()
        && module.function("runtime.main").flatMap(GoStackCheck::find).isPresent()
        && module.functions().stream().noneMatch(GoStackCheck::isUnknownIn);
  }

  /** Returns whether a function's first instructions load {@code g.m}, and then {@code m.g0}. */
  private static boolean beginsByLoadingG0(WasmFunction function) {
    ByteInput in = GoPrologue.skip(function);
    return in.skipIfNext(GLOBAL_GET, G, I32_WRAP_I64, I64_LOAD, ALIGN_8, M_OFFSET_IN_G)
        && in.skipIfNext(LOCAL_TEE, 2, I32_WRAP_I64, I64_LOAD, ALIGN_8, G0_OFFSET_IN_M);
  }

  private static boolean usesStackPreempt(WasmFunction function) {
    return function.contains(new ByteOutput().bytes(I64_CONST).signed(STACK_PREEMPT));
  }

  /** Adds preemption to a module for which {@link #findObstacle} has found no obstacle. */
  static void addTo(WasmBinary module) {
    int threshold = module.addExportedGlobal("glomers.preemption_threshold");
    int random = module.addExportedGlobal("glomers.preemption_random");
    int count = module.addExportedGlobal("glomers.preemption_count");
    int limit = module.addExportedGlobal("glomers.preemption_limit");
    ByteOutput type = new ByteOutput().bytes(FUNCTION_TYPE, 1, I32, 1, I32);
    int maybePreempt = module.addFunction(type, maybePreempt(random, count, limit));
    for (WasmFunction function : module.functions()) {
      Optional<GoStackCheck> check = GoStackCheck.find(function);
      if (check.isEmpty()) {
        continue;
      }
      check.get().preventWraparound(function);
      boolean isInsideUpdate = INSIDE_UPDATE.matcher(function.name()).lookingAt();
      if (isInsideUpdate || !UNINTERESTING.matcher(function.name()).lookingAt()) {
        int rarity = isInsideUpdate ? 0 : RARITY_OUTSIDE_UPDATES;
        function.insert(check.get().position(), request(maybePreempt, threshold, rarity));
      }
    }
    GoInterleaving.addTo(module, maybePreempt, count);
  }

  /** Returns the code for {@code if threshold != 0 { maybePreempt(threshold >> rarity) }}. */
  private static ByteOutput request(int maybePreempt, int threshold, int rarity) {
    return new ByteOutput()
        .bytes(GLOBAL_GET, threshold, IF, NO_RESULT)
        .bytes(GLOBAL_GET, threshold, I32_CONST, rarity, I32_SHR_U, CALL)
        .unsigned(maybePreempt)
        .bytes(DROP, END);
  }

  /**
   * Returns the code of the function that draws a number, requests a preemption if that number is
   * below its parameter, and returns whether it did. Go has so few global variables that each index
   * fits into one byte.
   */
  private static ByteOutput maybePreempt(int random, int count, int limit) {
    return new ByteOutput()
        .unsigned(0) // No local variables
        .bytes(I32_CONST, 0) // The result of an early return
        // random = random*MULTIPLIER + INCREMENT
        .bytes(GLOBAL_GET, random, I32_CONST)
        .signed(MULTIPLIER)
        .bytes(I32_MUL, I32_CONST)
        .signed(INCREMENT)
        .bytes(I32_ADD, GLOBAL_SET, random)
        // if random >= parameter { return false }
        .bytes(GLOBAL_GET, random, LOCAL_GET, 0)
        .bytes(I32_GE_U, BR_IF, 0)
        // if count >= limit { return false }
        .bytes(GLOBAL_GET, count, GLOBAL_GET, limit, I32_GE_U, BR_IF, 0)
        // if g == g.m.g0 { return false }, because the scheduler's own stack must not be preempted
        .bytes(GLOBAL_GET, G, I32_WRAP_I64, GLOBAL_GET, G, I32_WRAP_I64)
        .bytes(I32_LOAD, ALIGN_4, M_OFFSET_IN_G, I32_LOAD, ALIGN_4, G0_OFFSET_IN_M)
        .bytes(I32_EQ, BR_IF, 0)
        // g.stackguard0 = stackPreempt
        .bytes(GLOBAL_GET, G, I32_WRAP_I64, I64_CONST)
        .signed(STACK_PREEMPT)
        .bytes(I64_STORE, ALIGN_8, STACKGUARD_OFFSET_IN_G)
        // count++
        .bytes(GLOBAL_GET, count, I32_CONST, 1, I32_ADD, GLOBAL_SET, count)
        // return true
        .bytes(DROP, I32_CONST, 1, END);
  }
}
