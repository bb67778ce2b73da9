// A guest is one instance of the user's module: one incarnation of one node. It runs in steps. A
// step begins when the simulator supplies the time and new input, and ends when the guest waits.

import { createCipheriv } from "node:crypto";
import { ByteQueue } from "./byte-queue.mjs";
import { FileSystem } from "./files.mjs";
import { language } from "./language.mjs";
import { GuestMemory } from "./memory.mjs";
import { Refusals } from "./refusals.mjs";
import { describeWithLocation, ownFrameIn, ownFunctionIn } from "./stack-trace.mjs";
import { Threads, hasThreads } from "./threads.mjs";
import { wasiImports } from "./wasi.mjs";
import { Outcome, isWaiting } from "./wire.mjs";

/** @import { Hooks } from "./language.mjs" */
/** @import { StepEnd, StepRequest, StepResult } from "./wire.mjs" */

/**
 * @typedef {object} Program
 * @property {WebAssembly.Module} module
 * @property {string[]} args the command line, without the name of the program
 *
 * @typedef {object} Suspension One of the two mechanisms in suspension.mjs.
 * @property {(call: Function) => Function} suspendable prepares an import that may end a step
 * @property {(exported: Function) => () => unknown} entryPoint prepares the module's `_start`
 * @property {(result: StepResult) => StepRequest | Promise<StepRequest>} endStep reports the end
 *     of a step, and waits for the next request
 */

/** Every reading advances the clock, so that a loop which waits for the next millisecond ends. */
const NANOS_PER_CLOCK_READING = 100;

/**
 * The longest step in virtual time. A guest receives no input during a step, whereas a native
 * program would read its input on another thread. A longer step could therefore make a correct node
 * miss a deadline.
 */
const MAX_STEP_NANOS = 50_000_000;

/** The most that a guest may write to stdout or stderr in one step, or leave unread on stdin. */
const MAX_BUFFERED_BYTES = 128 << 20;

/** Unwinds the stack of a guest that has exited or cannot continue. */
class Ended extends Error {
  /** @param {StepEnd} end */
  constructor(end) {
    super();
    this.end = end;
  }
}

/** Unwinds the stack of a guest whose node was killed, or whose run is over. */
class Replaced extends Error {
  /** @param {StepRequest} request the first request to the next guest */
  constructor(request) {
    super();
    this.request = request;
  }
}

/**
 * Runs one guest after another for a node, and never returns. The node's files and refusals survive
 * a kill, but not the end of a run.
 *
 * @param {Program} program
 * @param {StepRequest | Promise<StepRequest>} firstRequest
 * @param {Suspension} suspension
 */
export async function runNode(program, firstRequest, suspension) {
  let request = await firstRequest;
  for (;;) {
    const { run } = request;
    const refusals = new Refusals();
    const files = new FileSystem(refusals);
    while (request.run === run) {
      request = await new Guest(program, request, suspension, files, refusals).run();
    }
  }
}

export class Guest {
  stdin = new ByteQueue();
  stdout = new ByteQueue();
  stderr = new ByteQueue();

  /** @type {Hooks} */
  hooks = {};

  /**
   * The exports of the instance, once it exists.
   *
   * @type {WebAssembly.Exports}
   */
  exports = {};

  memory = new GuestMemory(() => /** @type {WebAssembly.Memory} */ (this.exports.memory));

  /**
   * The scheduler of a module that was built for threads.
   *
   * @type {Threads | undefined}
   */
  threads;

  /** The request for the current step. */
  #request;
  #suspension;
  #randomStream;

  /** The virtual time that the current step has taken so far. */
  #elapsedNanos = 0;

  /**
   * @param {Program} program
   * @param {StepRequest} request the request for the first step
   * @param {Suspension} suspension
   * @param {FileSystem} files
   * @param {Refusals} refusals
   */
  constructor(program, request, suspension, files, refusals) {
    this.program = program;
    this.files = files;
    this.refusals = refusals;
    this.#request = request;
    this.#suspension = suspension;
    // A cipher in counter mode turns a key into an endless and repeatable stream of random bytes.
    const key = Buffer.alloc(16);
    key.writeBigInt64BE(request.randomSeed);
    this.#randomStream = createCipheriv("aes-128-ctr", key, Buffer.alloc(16));
  }

  /**
   * Runs the guest until it ends or is replaced, and returns the first request to the next guest.
   *
   * @returns {Promise<StepRequest>}
   */
  async run() {
    try {
      const imports = wasiImports(this, this.#suspension.suspendable);
      this.exports = new WebAssembly.Instance(this.program.module, imports).exports;
      this.hooks = language.attach(this, this.#request);
      this.threads = hasThreads(this.exports) ? new Threads(this) : undefined;
      this.#beginStep(this.#request);
      const start = /** @type {Function} */ (this.exports._start);
      await (this.threads?.run() ?? this.#suspension.entryPoint(start)());
      return this.#endStep({ outcome: Outcome.EXITED, value: 0n });
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) {
        this.hooks.onTrap?.(error);
      }
      return error instanceof Replaced ? error.request : this.#endStep(endCausedBy(error));
    }
  }

  /**
   * Blocks the calling thread. A WASI call must return the result of this method to the guest,
   * because the result may be a promise.
   *
   * @param {StepEnd} reason
   * @param {() => number | Promise<number>} finishCall computes the result of the WASI call
   * @returns {number | Promise<number>}
   */
  wait(reason, finishCall) {
    return this.threads?.wait(reason).then(finishCall) ?? this.waitForNextStep(reason, finishCall);
  }

  /**
   * Ends the step, and continues when the simulator begins the next one.
   *
   * @param {StepEnd} reason
   * @param {() => number | Promise<number>} finishCall computes the result of the WASI call
   * @returns {number | Promise<number>}
   */
  waitForNextStep(reason, finishCall) {
    /** @param {StepRequest} request */
    const resume = (request) => {
      if (request.run !== this.#request.run || request.incarnation !== this.#request.incarnation) {
        throw new Replaced(request);
      }
      if (request.mode === "dump-threads") {
        this.hooks.onThreadDump?.();
        return this.waitForNextStep(reason, finishCall);
      }
      this.#beginStep(request);
      return finishCall();
    };
    const next = this.#endStep(reason);
    return next instanceof Promise ? next.then(resume) : resume(next);
  }

  /**
   * Terminates the guest.
   *
   * @param {StepEnd} reason
   * @returns {never}
   */
  end(reason) {
    throw new Ended(reason);
  }

  /** Returns the time of the monotonic clock, without counting that as a reading. */
  get monotonicNanos() {
    return this.#request.monotonicNanos + BigInt(this.#elapsedNanos);
  }

  /** Returns the time of the wall clock, without counting that as a reading. */
  get wallClockNanos() {
    return this.#request.wallClockNanos + BigInt(this.#elapsedNanos);
  }

  /** Accounts for one reading of a clock, and terminates a guest whose step is too long. */
  advanceClock() {
    this.#elapsedNanos += NANOS_PER_CLOCK_READING;
    if (this.#elapsedNanos === MAX_STEP_NANOS) {
      // If none of the user's code is on the stack, the watchdog will find the function instead.
      const name = ownFrameIn(new Error());
      if (name !== "") {
        this.end({ outcome: Outcome.SPINS, detail: describeWithLocation(name) });
      }
    }
  }

  /** @param {number} count */
  randomBytes(count) {
    return this.#randomStream.update(Buffer.alloc(count));
  }

  /**
   * Appends bytes to one of the guest's three streams.
   *
   * @param {ByteQueue} stream
   * @param {Uint8Array} bytes
   */
  append(stream, bytes) {
    if (stream.length + bytes.length > MAX_BUFFERED_BYTES) {
      this.end({ outcome: Outcome.TOO_MUCH_DATA, detail: ownFunctionIn(new Error()) });
    }
    stream.append(bytes);
  }

  /** @param {StepRequest} request */
  #beginStep(request) {
    this.#request = request;
    this.#elapsedNanos = 0;
    this.append(this.stdin, request.stdin);
    this.threads?.onStepBegin(request);
    this.hooks.onStepBegin?.(request);
  }

  /** @param {StepEnd} reason */
  #endStep(reason) {
    const tookTooLong = isWaiting(reason) && this.#elapsedNanos >= MAX_STEP_NANOS;
    const fromAdapter = this.hooks.onStepEnd?.();
    const sizeMib = this.exports.memory === undefined ? 0 : this.memory.buffer.byteLength >>> 20;
    const stdout = this.stdout.take(this.stdout.length);
    if (isWaiting(reason)) {
      this.refusals.doubts.removeOptionalIfStarted(stdout);
    }
    return this.#suspension.endStep({
      outcome: tookTooLong ? Outcome.SPINS : reason.outcome,
      value: reason.value,
      detail: reason.detail,
      elapsedNanos: this.#elapsedNanos,
      preemptionCount: this.threads?.preemptionCount ?? fromAdapter?.preemptionCount ?? 0,
      memoryMib: Math.max(0, sizeMib - (this.threads?.unusedStacksMib ?? 0)),
      stdout,
      stderr: this.stderr.take(this.stderr.length),
      refusal: this.refusals.first,
      doubt: this.refusals.doubts.first,
      sharingDoubt: this.refusals.doubts.aboutSharing.values().next().value ?? "",
      claims: this.refusals.doubts.claims,
      observations: fromAdapter?.observations ?? "",
    });
  }
}

/**
 * @param {unknown} error the exception that has unwound a guest's stack
 * @returns {StepEnd}
 */
function endCausedBy(error) {
  if (error instanceof Ended) {
    return error.end;
  }
  if (error instanceof RangeError && error.message.includes("call stack")) {
    return { outcome: Outcome.STACK_OVERFLOW, detail: ownFunctionIn(error) };
  }
  const name = error instanceof Error ? ownFunctionIn(error) : "";
  return { outcome: Outcome.TRAPPED, detail: name === "" ? String(error) : `${error}, in ${name}` };
}
