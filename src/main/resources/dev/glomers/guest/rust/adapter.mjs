// Adapts the engine to a Rust module. The engine's language.mjs explains the exports.

/** @import { Language } from "../wasm/engine/language.mjs" */

/** The functions of Rust's standard library, and those of the C library below it. */
const LIBRARY_FUNCTION = /^(?:<?(?:core|std|alloc)::|_ZN(?:4core|3std|5alloc)|(?!_ZN|_R)\w*$)/;

/** A mangled name has each part of its path behind that part's length, and ends with a hash. */
const MANGLED_NAME = /^_ZN(.+)17h[\da-f]{16}E/;

/** @type {Language["environment"]} */
export const environment = {};

/** @type {Language["ownFunctionName"]} */
export function ownFunctionName(name) {
  if (LIBRARY_FUNCTION.test(name)) {
    return "";
  }
  const path = MANGLED_NAME.exec(name)?.[1];
  return path === undefined ? name : splitPath(path).join("::");
}

/**
 * @param {string} path such as "7counter3run"
 * @returns {string[]}
 */
function splitPath(path) {
  const length = /^\d+/.exec(path)?.[0];
  if (length === undefined) {
    return [];
  }
  const end = length.length + Number(length);
  return [path.slice(length.length, end), ...splitPath(path.slice(end))];
}

/** @type {Language["attach"]} */
export function attach() {
  return {};
}
