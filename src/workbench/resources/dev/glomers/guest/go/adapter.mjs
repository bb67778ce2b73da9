// Adapts the engine to a Go module. The engine's language.mjs explains the exports. This file is
// the counterpart of the edits in the Java package guest.go.edit, any of which a module may lack.
// The package-info.java of guest.go has a map of the edits and of the scripts in this directory.

import { GoImage } from "./go-image.mjs";
import { observeGoroutines } from "./go-observer.mjs";
import { argumentWord } from "./go-stacks.mjs";
import { GoSymbols } from "./go-symbols.mjs";

/** @import { Guest } from "../wasm/engine/guest.mjs" */
/** @import { Language } from "../wasm/engine/language.mjs" */

/**
 * Matches the functions of Go's standard library and of Maelstrom's Go library, and the runtime's
 * assembly routines. Go's linker writes "_" for any character but a letter, digit or dot.
 */
const LIBRARY_FUNCTION = new RegExp(
  "^(?:" +
    "(?:bufio|bytes|context|errors|fmt|io|log|maps|math|os|reflect|runtime|slices|sort|strconv" +
    "|strings|sync|syscall|time|unicode|crypto|encoding|internal)(?:_\\w+)?\\." +
    "|github\\.com_jepsen_io_maelstrom_" +
    "|\\w*$" +
    ")",
);

/** The global variables that GoSystemCalls.java, GoPreemption.java and GoInterleaving.java add. */
const PROCESS_ID = "glomers.process_id";
const PREEMPTION_THRESHOLD = "glomers.preemption_threshold";
const INTERLEAVING_THRESHOLD = "glomers.interleaving_threshold";
const PREEMPTION_RANDOM = "glomers.preemption_random";
const PREEMPTION_COUNT = "glomers.preemption_count";
const PREEMPTION_LIMIT = "glomers.preemption_limit";

/** The number of process IDs on Linux. */
const MAX_PROCESS_ID = 1 << 22;

/** The descriptor with which GoRefusals.java reports the lookup of an environment variable. */
const GETENV_DESCRIPTOR = -1;

/** The descriptors with which GoRefusals.java reports a time zone, a port and a panic. */
const TIME_ZONE_DESCRIPTOR = -5;
const PORT_DESCRIPTOR = -8;
const PANIC_DESCRIPTOR = -9;

/** The other requests that GoRefusals.java reports, by descriptor. */
const REFUSED_REQUESTS = new Map([
  [-2, "start a program"],
  [-3, "use the network"],
  [-4, "list the network interfaces"],
  [-6, "make a system call that WASI lacks"],
  [-7, "list your environment variables"],
]);

/**
 * GoSystemCalls.java makes Go count several processors, but a guest has only one thread.
 *
 * @type {Language["environment"]}
 */
export const environment = { GOMAXPROCS: "1" };

/** @type {Language["ownFunctionName"]} */
export function ownFunctionName(name) {
  if (LIBRARY_FUNCTION.test(name)) {
    return "";
  }
  const withReceiver = name.replace(/\.__(\w+)_\./, ".(*$1).");
  // The compiler may inline the function of a go statement into a wrapper.
  return withReceiver.replace(/(.+)\.gowrap\d+$/, "a goroutine that $1 starts");
}

/** @type {Language["locate"]} */
export function locate(name, readInitialMemory) {
  const frame = new GoSymbols(new GoImage(readInitialMemory())).declarationOfNamed(name);
  return frame === undefined ? "" : `${frame.file}:${frame.line}`;
}

/** @type {Language["attach"]} */
export function attach(guest, firstRequest) {
  const observed = firstRequest.mode === "run-observed" ? observeGoroutines(guest) : undefined;
  const observer = observed instanceof RangeError ? undefined : observed;
  const problem =
    observed instanceof RangeError
      ? JSON.stringify({ problem: `this Go has an unknown runtime: ${observed.message}` })
      : "";
  // Like a real process ID, this one differs between the nodes and between their incarnations.
  const drawn = Number(BigInt.asUintN(32, firstRequest.randomSeed));
  swapGlobal(guest, PROCESS_ID, 2 + (drawn % MAX_PROCESS_ID));
  return {
    onStepBegin({ preemptionProbability, interleaves, maxPreemptions, randomSeed, stdin }) {
      const threshold = Math.floor(preemptionProbability * 2 ** 32);
      swapGlobal(guest, PREEMPTION_THRESHOLD, interleaves ? 0 : threshold);
      swapGlobal(guest, INTERLEAVING_THRESHOLD, interleaves ? threshold : 0);
      swapGlobal(guest, PREEMPTION_LIMIT, maxPreemptions);
      swapGlobal(guest, PREEMPTION_RANDOM, Number(BigInt.asIntN(32, randomSeed)));
      observer?.onStepBegin(stdin, threshold > 0);
    },
    onStepEnd: () => ({
      preemptionCount: swapGlobal(guest, PREEMPTION_COUNT, 0),
      observations: observer?.takeReport() ?? problem,
    }),
    onReport(descriptor, stackPointer) {
      recordRefusal(guest, descriptor, stackPointer);
      observer?.onCall(descriptor, stackPointer);
    },
    onReadOfStdin: () => observer?.onReadOfStdin(),
    onWriteToStdout: (bytes) => observer?.onWriteToStdout(bytes),
    onExit: () => observer?.onExit(),
    onThreadDump: () => observer?.dumpGoroutines(),
  };
}

/**
 * Records the call of a function that GoRefusals.java has edited, and ignores any other call.
 *
 * @param {Guest} guest
 * @param {number} descriptor
 * @param {number} stackPointer the address of the return address, which the arguments follow
 */
function recordRefusal({ memory, refusals }, descriptor, stackPointer) {
  const request = REFUSED_REQUESTS.get(descriptor);
  if (request !== undefined) {
    refusals.add(request);
  } else if (descriptor === TIME_ZONE_DESCRIPTOR) {
    refusals.doubts.add("time zone", "could not load a time zone");
  } else if (descriptor === PORT_DESCRIPTOR) {
    refusals.doubts.aboutSharing.set("port", "listened on a port, which real nodes compete for");
  } else if (descriptor === PANIC_DESCRIPTOR) {
    refusals.doubts.isExitOwnFault = true;
  } else if (descriptor === GETENV_DESCRIPTOR) {
    // The only argument is the name, a string.
    const address = argumentWord(memory, stackPointer, 0);
    const length = argumentWord(memory, stackPointer, 1);
    refusals.addVariable(memory.text(address, length));
  }
}

/**
 * Sets a global variable if the module has it, and returns its previous value, or else 0.
 *
 * @param {Guest} guest
 * @param {string} name
 * @param {number} value
 * @returns {number}
 */
function swapGlobal(guest, name, value) {
  const variable = guest.exports[name];
  if (!(variable instanceof WebAssembly.Global)) {
    return 0;
  }
  const previous = variable.value;
  variable.value = value;
  return previous;
}
