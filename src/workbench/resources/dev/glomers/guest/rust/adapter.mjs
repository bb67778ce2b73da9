// Adapts the engine to a Rust module. The engine's language.mjs explains the exports.

import { RustObserver } from "./rust-observer.mjs";

/** @import { Guest } from "../wasm/engine/guest.mjs" */
/** @import { Language } from "../wasm/engine/language.mjs" */

/** The crates below a node's own code: Rust's library, and the usual runtimes and codecs. */
const LIBRARY_CRATE = /^(?:core|std|alloc|__rustc|hashbrown|tokio|(?:serde|futures|crossbeam)\w*)$/;

/** The global variable that RustEdits.java adds to a module, and the descriptors of its reports. */
const PROCESS_ID = "glomers.process_id";
const GETENV_DESCRIPTOR = -1;
const ENVIRON_DESCRIPTOR = -2;
const DIR_BUILDER_DESCRIPTOR = -3;

/** The number of process IDs on Linux. */
const MAX_PROCESS_ID = 1 << 22;

/**
 * With a single worker, one task that blocks would stop all others, which it does not natively.
 *
 * @type {Language["environment"]}
 */
export const environment = { TOKIO_WORKER_THREADS: "4" };

/** @type {Language["ownFunctionName"]} */
export function ownFunctionName(qualifiedName) {
  // V8 puts the name of the module first. A plain word is a function of the C library.
  const name = qualifiedName.replace(/^.*\.wasm\./, "");
  const path = /^_(?:ZN|R)/.test(name) ? demangle(name) : name.replace(/^\w*$/, "");
  const crate = /\w+/.exec(path)?.[0];
  return crate === undefined || LIBRARY_CRATE.test(crate) ? "" : path;
}

/**
 * Returns the path in a mangled name. Both of Rust's schemes put each identifier behind its length.
 * The older scheme escapes punctuation and appends a hash, and the newer one marks its hashes.
 *
 * @param {string} name such as "_ZN7counter3run17h0123456789abcdefE"
 */
function demangle(name) {
  const identifiers = [];
  const token = name.startsWith("_R") ? /[sB][\da-zA-Z]*_|([1-9]\d*)_?/g : /([1-9]\d*)/g;
  const path = name.replace(/17h[\da-f]{16}E.*/, "");
  for (let match = token.exec(path); match !== null; match = token.exec(path)) {
    if (match[1] !== undefined) {
      identifiers.push(path.slice(token.lastIndex, (token.lastIndex += Number(match[1]))));
    }
  }
  return identifiers
    .filter((identifier) => !identifier.includes("$closure$"))
    .map((identifier) => identifier.replace(/^_\$LT\$([\w.]+).*/, "$1").replaceAll("..", "::"))
    .join("::")
    .replace(/\$LT\$.*?\$GT\$/g, "");
}

/**
 * RustSymbols.java finds a function's line by its mangled name.
 *
 * @type {Language["locate"]}
 */
export function locate(qualifiedName) {
  return qualifiedName.replace(/^.*\.wasm\./, "");
}

/** @type {Language["attach"]} */
export function attach(guest, firstRequest) {
  const processId = guest.exports[PROCESS_ID];
  if (processId instanceof WebAssembly.Global) {
    processId.value = 2 + (Number(BigInt.asUintN(32, firstRequest.randomSeed)) % MAX_PROCESS_ID);
  }
  const observer = new RustObserver(guest);
  return {
    onReport(descriptor, address) {
      if (descriptor === GETENV_DESCRIPTOR) {
        // The address is that of the variable's name, which ends with a zero.
        const length = new Uint8Array(guest.memory.buffer, address).indexOf(0);
        guest.refusals.addVariable(guest.memory.text(address, length));
      } else if (descriptor === ENVIRON_DESCRIPTOR) {
        guest.refusals.add("list your environment variables");
      } else if (descriptor === DIR_BUILDER_DESCRIPTOR) {
        // The address is that of a DirBuilder, whose flag `recursive` follows any mode.
        const builder = new DataView(guest.memory.buffer, address);
        const flag = builder.getUint8(builder.getUint32(0, true) === 0o777 ? 4 : 0);
        guest.refusals.doubts.acceptsExistingDirectory = flag === 1;
      }
    },
    onStepEnd: () => ({ preemptionCount: 0, observations: observer.takeReport() }),
    // Every run needs the stack of a panic, which says whether a native process would have ended.
    onTrap: (error) => observer.onEnd(error),
    ...(firstRequest.mode === "run-observed" && {
      onStepBegin: (request) => observer.onStepBegin(request),
      onThreadScheduled: () => observer.onThreadScheduled(),
      onThreadPreempted: () => observer.onThreadPreempted(),
      onWriteToStdout: (bytes) => observer.onWriteToStdout(bytes),
      onExit: () => observer.onEnd(new Error()),
      onThreadBlocked: () => observer.onThreadBlocked(),
      onThreadDump: () => observer.dumpThreads(),
    }),
  };
}
