// Copies the fields of a saved failure into an address, without interpreting them. The Java class
// SimulatedRun then migrates or refuses that address by the same code as a replay of the file.

import { parseJson } from "./value-text.js";

/** The length of text in which the JSON object must end. */
const MAX_LENGTH = 100_000;

/**
 * @param {Uint8Array} bytes the content of a file
 * @returns {URLSearchParams | undefined} undefined if the file is no saved failure
 */
export function addressOfSavedFailure(bytes) {
  const text = decode(bytes).slice(0, MAX_LENGTH);
  // The user's notes may follow the object.
  const saved = [...text.matchAll(/}/g)]
    .map(brace => parseJson(text.slice(0, brace.index + 1)))
    .find(candidate => candidate?.part && candidate.options);
  if (!saved) {
    return undefined;
  }
  const options = Object.entries(saved.options);
  const parameters = Object.entries({
    part: saved.part,
    v: saved.format,
    // A seed may be too large for a JavaScript number.
    seed: text.match(/"seed"\s*:\s*(-?\d+)/)?.[1] ?? "missing",
    ...Object.fromEntries(options.map(([name, value]) => [name.replace(/^--/, ""), value])),
    ...saved.properties,
    bean: saved.bean,
    module: saved.module?.sha256,
    at: "failure",
  });
  return new URLSearchParams(parameters.filter(([, value]) => value != null));
}

/**
 * Decodes UTF-8, or the UTF-16 in which Windows may have saved a file.
 *
 * @param {Uint8Array} bytes
 */
function decode(bytes) {
  const encodingByFirstByte = new Map([[0xff, "utf-16le"], [0xfe, "utf-16be"]]);
  return new TextDecoder(encodingByFirstByte.get(bytes[0]) ?? "utf-8").decode(bytes);
}
