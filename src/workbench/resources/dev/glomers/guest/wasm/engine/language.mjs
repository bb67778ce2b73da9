// The engine's only way to know anything about the module's language. Engine.java copies that
// language's adapter.mjs into the engine's directory. The adapter exports the members of the type
// Language, and imports nothing from the engine but types.

/** @import { Guest } from "./guest.mjs" */
/** @import { StepRequest } from "./wire.mjs" */

/**
 * @typedef {object} Language
 * @property {Record<string, string>} environment the variables that the language's runtime needs
 * @property {(name: string) => string} ownFunctionName takes the name of a function in the module,
 *     and returns its name in the source, or "" if the function is not in the user's own code
 * @property {(name: string, readInitialMemory: () => ArrayBuffer) => string} locate takes the same
 *     name, and returns the argument of WasmLanguage.findFunction, or "". It may throw.
 * @property {(guest: Guest, firstRequest: StepRequest) => Hooks} attach is called for each guest
 *     that has been instantiated and has not run yet
 */

/**
 * @typedef {object} Hooks The events of one guest. An adapter implements those that it needs.
 * @property {(request: StepRequest) => void} [onStepBegin]
 * @property {() => { preemptionCount: number, observations: string }} [onStepEnd]
 * @property {(descriptor: number, argument: number) => void} [onReport] is called when code that an
 *     edit has added to the module calls `fd_write(descriptor, argument, 0, 0)` with a negative
 *     descriptor
 * @property {() => void} [onReadOfStdin]
 * @property {(bytes: Uint8Array) => void} [onWriteToStdout]
 * @property {() => void} [onExit]
 * @property {(error: Error) => void} [onTrap]
 * @property {() => void} [onThreadScheduled] is called before a thread starts or continues
 * @property {() => void} [onThreadPreempted] is called on the stack of the preempted thread
 * @property {() => void} [onThreadBlocked] is called on the stack of the thread that blocks
 * @property {() => void} [onThreadDump] asks for all threads in the next `observations`
 */

/** @type {Language} */
export const language = await import(new URL("adapter.mjs", import.meta.url).href);
