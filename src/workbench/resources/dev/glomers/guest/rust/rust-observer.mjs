// Observes the threads of a Rust guest: where each line of stdout is written, where the guest ends,
// and where its threads are preempted or wait. The stacks are V8's own, so observing cannot change
// a run. RustReports.java explains a report's fields, and finds the source lines.

import { Causes } from "./rust-causes.mjs";

/** @import { Guest } from "../wasm/engine/guest.mjs" */
/** @import { StepRequest } from "../wasm/engine/wire.mjs" */

const NEWLINE = 10;

/** V8 prints a frame with the index of its function and the offset of its instruction. */
const FRAME = /wasm-function\[(\d+)\]:(0x[\da-f]+)/g;

export class RustObserver {
  #guest;
  #causes = new Causes();

  /** Whether a fault preempts threads in this step. */
  #preempts = false;

  /** @type {Map<string, number>} */
  #numbersByStack = new Map();

  /**
   * The place at which each thread has blocked last. V8 formats an error's stack only on demand.
   *
   * @type {Map<number, Error>}
   */
  #waitsByThread = new Map();

  /**
   * @type {{ newStacks: number[][][], writers: number[], blocked?: number[],
   *     slices: { thread: number, cause?: number, stack?: number, preemption?: number }[],
   *     end?: { stack: number, isMainThread: boolean } } | undefined}
   */
  #unreported;

  /** @param {Guest} guest */
  constructor(guest) {
    this.#guest = guest;
  }

  /** Returns what has been observed since the previous call, as JSON. */
  takeReport() {
    for (const slice of this.#unreported?.slices ?? []) {
      slice.cause = this.#causes.causeOf(slice.thread);
    }
    const json = this.#unreported === undefined ? "" : JSON.stringify(this.#unreported);
    this.#unreported = undefined;
    return json;
  }

  /**
   * Reports a stack for each line that these bytes end. If they end several lines, the thread is
   * flushing a buffer that other code has filled, so its stack would mislead.
   *
   * @param {Uint8Array} bytes
   */
  onWriteToStdout(bytes) {
    if (this.#preempts) {
      this.#causes.onOutput(this.#threadId, bytes);
    }
    const lineCount = bytes.reduce((count, byte) => count + Number(byte === NEWLINE), 0);
    for (let line = 0; line < lineCount; line++) {
      this.#report.writers.push(this.#numberOf(lineCount === 1 ? new Error() : undefined));
    }
  }

  /** @param {Error} error has the stack on which the guest has trapped or exited */
  onEnd(error) {
    this.#report.end = { stack: this.#numberOf(error), isMainThread: this.#threadId === 0 };
  }

  /** @param {StepRequest} request */
  onStepBegin({ stdin, preemptionProbability }) {
    this.#preempts = preemptionProbability > 0;
    this.#causes.onStepBegin(stdin);
  }

  onThreadScheduled() {
    this.#causes.onScheduled(this.#threadId);
    if (this.#preempts) {
      this.#report.slices.push({ thread: this.#threadId });
    }
  }

  onThreadPreempted() {
    const slice = this.#unreported?.slices.at(-1);
    if (slice !== undefined) {
      slice.stack = this.#numberOf(new Error());
      slice.preemption = this.#guest.threads?.preemptionCount;
    }
  }

  onThreadBlocked() {
    this.#waitsByThread.set(this.#threadId, new Error());
  }

  dumpThreads() {
    const ids = this.#guest.threads?.blockedIds().sort((a, b) => a - b) ?? [];
    this.#report.blocked = ids.map((id) => this.#numberOf(this.#waitsByThread.get(id)));
  }

  get #threadId() {
    return this.#guest.threads?.currentId ?? 0;
  }

  get #report() {
    return (this.#unreported ??= { newStacks: [], writers: [], slices: [] });
  }

  /**
   * Returns the number of an error's stack, and reports that stack if it is new.
   *
   * @param {Error | undefined} error
   */
  #numberOf(error) {
    const stack = error?.stack ?? "";
    let number = this.#numbersByStack.get(stack);
    if (number === undefined) {
      number = this.#numbersByStack.size;
      this.#numbersByStack.set(stack, number);
      const frames = [...stack.matchAll(FRAME)];
      this.#report.newStacks.push(frames.map((frame) => frame.slice(1).map(Number)));
    }
    return number;
  }
}
