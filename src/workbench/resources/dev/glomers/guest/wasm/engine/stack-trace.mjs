// Finds the user's function among the WebAssembly functions on a stack.

import { readFileSync } from "node:fs";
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
  return ownFunctionName(ownFrameIn(error));
}

/**
 * Returns the name that the module has for the same function, or "".
 *
 * @param {Error} error
 */
export function ownFrameIn(error) {
  const frames = [...(error.stack ?? "").matchAll(/^ +at (.+) \(wasm:/gm)];
  return frames.map((frame) => frame[1]).find((name) => ownFunctionName(name) !== "") ?? "";
}

/**
 * Returns a function's name in the source, followed by a tab and its location if that is known.
 *
 * @param {string} name the function's name in the module, or ""
 */
export function describeWithLocation(name) {
  if (name === "") {
    return "";
  }
  try {
    return [ownFunctionName(name), language.locate(name, readInitialMemory)].join("\t").trim();
  } catch {
    return ownFunctionName(name); // The module lacks its tables.
  }
}

/** Instantiates the module without running it. The watchdog cannot reach a guest's own memory. */
function readInitialMemory() {
  const module = new WebAssembly.Module(readFileSync(new URL("module.wasm", import.meta.url)));
  const stubs = new Proxy({}, { get: () => new Proxy({}, { get: () => () => 0 }) });
  const { memory } = new WebAssembly.Instance(module, stubs).exports;
  return /** @type {WebAssembly.Memory} */ (memory).buffer;
}
