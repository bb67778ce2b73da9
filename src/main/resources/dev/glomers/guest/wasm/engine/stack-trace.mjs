// Finds the user's function among the WebAssembly functions on a stack.

import { language } from "./language.mjs";

/** A recursive function must still be visible below many frames of library code. */
Error.stackTraceLimit = 200;

/** V8's names for a function without a name, and for its own wrappers. */
const ANONYMOUS_FUNCTION = /^(?:wasm-function|js-to-wasm|wasm-to-js)/;

/**
 * Returns a function's name in the source, or "" if it is unlikely to be in the user's own code.
 *
 * @param {string} name
 */
export function ownFunctionName(name) {
  return ANONYMOUS_FUNCTION.test(name) ? "" : language.ownFunctionName(name);
}

/**
 * Returns the innermost function of the user's code in an error's stack, or "" if there is none.
 *
 * @param {Error} error
 */
export function ownFunctionIn(error) {
  const frames = [...(error.stack ?? "").matchAll(/^ +at (.+) \(wasm:/gm)];
  return frames.map((frame) => ownFunctionName(frame[1])).find((name) => name !== "") ?? "";
}
