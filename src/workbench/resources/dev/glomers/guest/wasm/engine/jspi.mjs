// JavaScript Promise Integration (JSPI) runs a WebAssembly function on a stack of its own, which an
// import can suspend by returning a promise. Node.js has it from version 24.

/**
 * @typedef {object} Jspi
 * @property {new (call: Function) => Function} Suspending
 * @property {(exported: Function) => (...args: number[]) => Promise<void>} promising
 */
export const jspi = /** @type {Jspi} */ (/** @type {unknown} */ (WebAssembly));
