// Runs the threads of a guest one at a time, in an order that the seed determines. All threads
// share one instance of the module, and each has its own JSPI stack. ThreadEdits.java prepares the
// module, and explains its exports.
//
// A thread runs until it blocks, yields or has used up its time slice. The step ends when all
// threads are blocked. Without preemption, the threads run in the order in which they became ready.

import { jspi } from "./jspi.mjs";
import { NO_TIMEOUT, Outcome } from "./wire.mjs";

/** @import { Guest } from "./guest.mjs" */
/** @import { StepEnd, StepRequest } from "./wire.mjs" */

/**
 * @typedef {object} Thread
 * @property {number} id the main thread has the ID 0
 * @property {unknown[]} globals the thread's values of the module's mutable global variables
 * @property {(result: number) => void} resume starts the thread, or returns from its suspension
 * @property {(error: unknown) => void} [unwind] makes the suspended call throw
 * @property {number} result the value for the next call of `resume`
 *
 * @typedef {object} Wait The events that end the wait of a blocked thread.
 * @property {number} [address] a notification of this address
 * @property {boolean} [forStdin]
 * @property {bigint} [deadline] a time on the monotonic clock
 */

const HOOKS = "glomers.hooks";
const TIME_SLICE = "glomers.time_slice";
const INTERLEAVES = "glomers.interleaves";
const THREAD_GLOBAL = "glomers.thread_global.";

/** The results of the instruction `memory.atomic.wait32`. */
const WaitResult = { NOTIFIED: 0, NOT_EQUAL: 1, TIMED_OUT: 2 };

/** After this many atomic instructions, a thread lets the others run, as it may be spinning. */
const LONGEST_TIME_SLICE = 10_000;

/** Rust reserves 2 MiB for a thread's stack, of which a handler uses a few pages. */
const UNUSED_MIB_PER_STACK = 2 - 1 / 16;

/** Rust passes a duration of centuries to mean no timeout, which would overflow the simulator. */
const LONGEST_TIMEOUT_NANOS = 2n ** 60n;

/**
 * A table can hold only WebAssembly functions. This module turns the three hooks into such
 * functions, by importing them and exporting them again under their indexes.
 */
const HOOK_MODULE = new WebAssembly.Module(
  Buffer.from(
    "0061736d01000000" + // The header
      "011103" + // Three types:
      "60037f7f7e017f" + // wait: (i32, i32, i64) -> i32
      "60027f7f017f" + // notify: (i32, i32) -> i32
      "600000" + // end of a time slice: () -> ()
      "021303016801300000016801310001016801320002" + // Imports h.0, h.1 and h.2
      "070d03013000000131000101320002", // Exports 0, 1 and 2
    "hex",
  ),
);

/** @param {WebAssembly.Exports} exports */
export function hasThreads(exports) {
  return HOOKS in exports;
}

export class Threads {
  /** How often a thread has been preempted in this step. */
  preemptionCount = 0;

  #guest;
  #globals;
  #initialGlobals;
  #timeSlice;
  #interleaves;
  #nextId = 0;
  #aliveCount = 0;
  #maxAliveCount = 0;
  #preemptionProbability = 0;
  #maxPreemptions = 0;
  #randomState = 0;

  /** @type {Thread[]} */
  #ready = [];

  /**
   * The blocked threads, in the order in which they have blocked.
   *
   * @type {Map<Thread, Wait>}
   */
  #blocked = new Map();

  /** @type {Thread} */
  #current;

  /** @type {() => void} */
  #onSuspended = () => {};

  /** @type {(error: unknown) => void} */
  #onFailed = () => {};

  #hasMainReturned = false;

  /** @param {Guest} guest a guest that has been instantiated and has not run yet */
  constructor(guest) {
    const { exports } = guest;
    this.#guest = guest;
    this.#timeSlice = /** @type {WebAssembly.Global} */ (exports[TIME_SLICE]);
    this.#interleaves = /** @type {WebAssembly.Global} */ (exports[INTERLEAVES]);
    this.#globals = Object.keys(exports)
      .filter((name) => name.startsWith(THREAD_GLOBAL))
      .map((name) => /** @type {WebAssembly.Global} */ (exports[name]));
    this.#initialGlobals = this.#globals.map((global) => global.value);
    this.#installHooks(/** @type {WebAssembly.Table} */ (exports[HOOKS]));
    this.#current = this.#add("_start", []);
  }

  /** @param {WebAssembly.Table} table */
  #installHooks(table) {
    const h = {
      0: new jspi.Suspending(this.#waitAtAddress.bind(this)),
      1: this.#notify.bind(this),
      2: new jspi.Suspending(this.#endTimeSlice.bind(this)),
    };
    const hooks = new WebAssembly.Instance(HOOK_MODULE, { h }).exports;
    Object.values(hooks).forEach((hook, index) => table.set(index, hook));
  }

  /** Returns the ID of the thread that is running, or that ran last. */
  get currentId() {
    return this.#current.id;
  }

  /** Returns the part of the memory that the threads' stacks have reserved, and never touched. */
  get unusedStacksMib() {
    return Math.floor((this.#maxAliveCount - 1) * UNUSED_MIB_PER_STACK);
  }

  /** Returns the IDs of the blocked threads. */
  blockedIds() {
    return [...this.#blocked.keys()].map((thread) => thread.id);
  }

  /** @param {StepRequest} request */
  onStepBegin({ preemptionProbability, interleaves, maxPreemptions, randomSeed }) {
    this.#interleaves.value = Number(interleaves);
    this.preemptionCount = 0;
    this.#preemptionProbability = preemptionProbability;
    this.#maxPreemptions = maxPreemptions;
    this.#randomState = preemptionProbability > 0 ? Number(BigInt.asIntN(32, randomSeed)) | 1 : 0;
    this.#stopPreemptingAtLimit();
  }

  #stopPreemptingAtLimit() {
    if (this.preemptionCount === this.#maxPreemptions) {
      this.#preemptionProbability = 0;
    }
  }

  /** Runs all threads until the main thread returns. An error in any thread ends all of them. */
  async run() {
    try {
      while (!this.#hasMainReturned) {
        this.#wakeDueThreads();
        if (this.#ready.length === 0) {
          await this.#guest.waitForNextStep(this.#reasonToWait(), () => 0);
        } else {
          await this.#runOneThread();
        }
      }
    } finally {
      // V8 frees a stack promptly only once its function has ended.
      const ended = new Error("the guest has ended");
      [...this.#ready, ...this.#blocked.keys()].forEach((thread) => thread.unwind?.(ended));
    }
  }

  /**
   * Implements the import `wasi.thread-spawn`, and returns the ID of the new thread.
   *
   * @param {number} argument
   */
  spawn(argument) {
    return this.#add("wasi_thread_start", [this.#nextId, argument]).id;
  }

  /**
   * Blocks the current thread in a WASI call.
   *
   * @param {StepEnd} reason
   * @returns {Promise<number>}
   */
  wait({ outcome, value = NO_TIMEOUT }) {
    return this.#block({ forStdin: outcome !== Outcome.SLEEPS, deadline: this.#deadlineOf(value) });
  }

  /**
   * Lets the other threads that are ready run first.
   *
   * @returns {Promise<number>}
   */
  yield() {
    this.#current.result = 0;
    this.#ready.push(this.#current);
    return this.#suspend();
  }

  /**
   * @param {string} entryPoint the name of an exported function
   * @param {number[]} args
   */
  #add(entryPoint, args) {
    const start = jspi.promising(/** @type {Function} */ (this.#guest.exports[entryPoint]));
    const id = this.#nextId++;
    this.#maxAliveCount = Math.max(this.#maxAliveCount, ++this.#aliveCount);
    const onReturn = () => {
      this.#aliveCount--;
      this.#hasMainReturned ||= id === 0;
      this.#onSuspended();
    };
    const resume = () => void start(...args).then(onReturn, (error) => this.#onFailed(error));
    const thread = { id, globals: [...this.#initialGlobals], resume, result: 0 };
    this.#ready.push(thread);
    return thread;
  }

  /** @returns {Promise<void>} */
  #runOneThread() {
    const preempts = this.#preemptionProbability > 0;
    // With interleaving, a thread that has just yielded continues only if no other is ready.
    const skipsLast = this.#interleaves.value && this.#ready.at(-1) === this.#current;
    const candidates = this.#ready.length - (skipsLast ? 1 : 0);
    const index = preempts ? Math.floor(this.#random() * candidates) : 0;
    const [thread] = this.#ready.splice(index, 1);
    if (thread !== this.#current) {
      this.#globals.forEach((global, position) => {
        this.#current.globals[position] = global.value;
        global.value = thread.globals[position];
      });
      this.#current = thread;
    }
    this.#guest.hooks.onThreadScheduled?.();
    this.#beginTimeSlice();
    return new Promise((resolve, reject) => {
      this.#onSuspended = resolve;
      this.#onFailed = reject;
      thread.resume(thread.result);
    });
  }

  /**
   * With preemption, each atomic instruction is equally likely to be the last of the slice. With
   * interleaving, the module offers to end the slice early at selected instructions.
   */
  #beginTimeSlice() {
    const probability = this.#interleaves.value ? 0 : this.#preemptionProbability;
    const length =
      probability > 0 ? 1 + Math.log(this.#random()) / Math.log1p(-probability) : Infinity;
    this.#timeSlice.value = Math.min(LONGEST_TIME_SLICE, Math.floor(length));
  }

  #endTimeSlice() {
    const isEarly = this.#timeSlice.value > 0;
    if (isEarly && this.#random() >= this.#preemptionProbability) {
      return undefined;
    }
    this.#wakeDueThreads();
    if (this.#ready.length === 0) {
      return this.#beginTimeSlice();
    }
    this.preemptionCount += Number(this.#preemptionProbability > 0);
    this.#guest.hooks.onThreadPreempted?.();
    this.#stopPreemptingAtLimit();
    return this.yield();
  }

  /** @type {(address: number, expected: number, timeoutNanos: bigint) => unknown} */
  #waitAtAddress(address, expected, timeoutNanos) {
    return this.#guest.memory.getU32(address) === expected >>> 0
      ? this.#block({ address, deadline: this.#deadlineOf(timeoutNanos) })
      : WaitResult.NOT_EQUAL;
  }

  /** @type {(address: number, maxCount: number) => number} */
  #notify(address, maxCount) {
    let count = 0;
    for (const [thread, wait] of this.#blocked) {
      if (wait.address === address && count < maxCount >>> 0) {
        this.#wake(thread, WaitResult.NOTIFIED);
        count++;
      }
    }
    return count;
  }

  /** @param {Wait} wait */
  #block(wait) {
    this.#guest.hooks.onThreadBlocked?.();
    this.#blocked.set(this.#current, wait);
    return this.#suspend();
  }

  /** @returns {Promise<number>} */
  #suspend() {
    this.#onSuspended();
    return new Promise((resolve, reject) => {
      this.#current.resume = resolve;
      this.#current.unwind = reject;
    });
  }

  /**
   * @param {Thread} thread
   * @param {number} result
   */
  #wake(thread, result) {
    this.#blocked.delete(thread);
    thread.result = result;
    this.#ready.push(thread);
  }

  #wakeDueThreads() {
    const now = this.#guest.monotonicNanos;
    for (const [thread, { forStdin, deadline }] of this.#blocked) {
      const hasInput = forStdin && this.#guest.stdin.length > 0;
      if (hasInput || (deadline !== undefined && deadline <= now)) {
        this.#wake(thread, WaitResult.TIMED_OUT);
      }
    }
  }

  /** @param {bigint} timeoutNanos a negative timeout never ends */
  #deadlineOf(timeoutNanos) {
    const ends = timeoutNanos >= 0n && timeoutNanos < LONGEST_TIMEOUT_NANOS;
    return ends ? this.#guest.monotonicNanos + timeoutNanos : undefined;
  }

  /** @returns {StepEnd} */
  #reasonToWait() {
    let outcome = Outcome.SLEEPS;
    let earliest;
    for (const { forStdin, deadline } of this.#blocked.values()) {
      outcome = forStdin ? Outcome.POLLS_STDIN : outcome;
      if (deadline !== undefined && (earliest === undefined || deadline < earliest)) {
        earliest = deadline;
      }
    }
    const value = earliest === undefined ? NO_TIMEOUT : earliest - this.#guest.monotonicNanos;
    return { outcome, value };
  }

  /** Returns a number between 0 and 1, both excluded, from Marsaglia's generator xorshift32. */
  #random() {
    this.#randomState ^= this.#randomState << 13;
    this.#randomState ^= this.#randomState >>> 17;
    this.#randomState ^= this.#randomState << 5;
    return (this.#randomState >>> 0) / 2 ** 32;
  }
}
