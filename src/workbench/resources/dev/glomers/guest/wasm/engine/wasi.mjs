// The system calls of WASI preview 1, through which a guest sees the simulation. Three classes
// implement them. Any other call, such as one for symbolic links, fails with ENOSYS and raises a
// doubt. The specification defines the layout of each structure:
// https://github.com/WebAssembly/WASI/blob/wasi-0.1/preview1/docs.md

import { Descriptors } from "./descriptors.mjs";
import { Errno, WasiError } from "./errno.mjs";
import { FileCalls } from "./wasi-files.mjs";
import { PathCalls } from "./wasi-paths.mjs";
import { ProcessCalls } from "./wasi-process.mjs";

/** @import { Guest } from "./guest.mjs" */

/** The calls that may suspend the calling thread. */
const BLOCKING_CALLS = ["fd_read", "poll_oneoff", "sched_yield"];

/**
 * Creates the imports for one instance of a module.
 *
 * @param {Guest} guest
 * @param {(call: Function) => Function} suspendable
 * @returns {WebAssembly.Imports}
 */
export function wasiImports(guest, suspendable) {
  const streams = [guest.stdin, guest.stdout, guest.stderr];
  const descriptors = new Descriptors(streams, guest.files.get("/"));
  const providers = [
    new ProcessCalls(guest, descriptors),
    new FileCalls(guest, descriptors),
    new PathCalls(guest, descriptors),
  ];
  const imports = WebAssembly.Module.imports(guest.program.module).map(({ name }) => {
    const refuse = () => {
      guest.refusals.doubts.add(name, `could not make the system call ${name}`);
      return Errno.NOSYS;
    };
    const provider = providers.find((each) => typeof Reflect.get(each, name) === "function");
    const call = provider === undefined ? refuse : returningErrno(provider, name);
    return [name, BLOCKING_CALLS.includes(name) ? suspendable(call) : call];
  });
  /** @param {number} argument */
  const spawn = (argument) => guest.threads?.spawn(argument) ?? -Errno.NOSYS;
  return { wasi_snapshot_preview1: Object.fromEntries(imports), wasi: { "thread-spawn": spawn } };
}

/**
 * Wraps a method, which may return nothing or throw a WasiError, so that it returns an error code.
 *
 * @param {object} provider
 * @param {string} name
 */
function returningErrno(provider, name) {
  /** @type {Function} */
  const method = Reflect.get(provider, name);
  /** @param {unknown[]} args */
  return (...args) => {
    try {
      return method.apply(provider, args) ?? Errno.SUCCESS;
    } catch (error) {
      if (error instanceof WasiError) {
        return error.errno;
      }
      throw error;
    }
  };
}
