// Finds the user's function among the WebAssembly functions on a stack.

/** A recursive function must still be visible below many frames of library code. */
Error.stackTraceLimit = 200;

/**
 * Matches the functions of Go's and Rust's standard libraries and of Maelstrom's Go library, and
 * functions without a name. Go's linker writes "_" for any character but a letter, digit or dot.
 */
const LIBRARY_FUNCTION = new RegExp(
  "^(?:" +
    "(?:bufio|bytes|context|errors|fmt|io|log|maps|math|os|reflect|runtime|slices|sort|strconv" +
    "|strings|sync|syscall|time|unicode|crypto|encoding|internal)(?:_\\w+)?\\." +
    "|github\\.com_jepsen_io_maelstrom_" +
    "|<?(?:core|std|alloc)::|_ZN(?:4core|3std|5alloc)" +
    "|wasm-function|js-to-wasm|wasm-to-js" +
    "|(?!_ZN|_R)\\w*$" +
    ")",
);

/**
 * Returns whether a WebAssembly function is likely to be in the user's own code.
 *
 * @param {string} name
 */
export function isOwnFunction(name) {
  return !LIBRARY_FUNCTION.test(name);
}

/**
 * Returns the innermost function of the user's code in an error's stack, or "" if there is none.
 *
 * @param {Error} error
 */
export function ownFunctionIn(error) {
  const frames = [...(error.stack ?? "").matchAll(/^ +at (.+) \(wasm:/gm)];
  return frames.map((frame) => frame[1]).find(isOwnFunction) ?? "";
}
