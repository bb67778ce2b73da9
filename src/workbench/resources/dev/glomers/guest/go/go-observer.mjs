// Observes the goroutines of a Go guest: which one writes each line of stdout, which one exits,
// where they are preempted, and where they wait. The observer only reads the guest's memory, so it
// cannot change a run.
// GoObservation.java prepares the module, and ObserverReports.java explains a report's fields.

import { Causes, NO_CAUSE } from "./go-causes.mjs";
import { GoImage, findWaitReasons, readGoroutineFields } from "./go-image.mjs";
import { GoStacks, WORD_BYTES, argumentWord } from "./go-stacks.mjs";
import { GoSymbols } from "./go-symbols.mjs";

/** @import { Guest } from "../wasm/engine/guest.mjs" */

/**
 * @typedef {object} Goroutine
 * @property {number} stack
 * @property {number} cause
 * @property {boolean} isHandler
 * @property {string} state
 *
 * @typedef {object} RuntimeTables The constant data of Go's runtime.
 * @property {GoSymbols} symbols
 * @property {Record<string, number>} fields the offset of each field in the structure `g`
 * @property {(reason: number) => string} waitReason
 */

/** The global variables that GoObservation.java exports. */
const IS_OBSERVED = "glomers.is_observed";
const STACK_POINTER = "glomers.stack_pointer";
const RUNNING_GOROUTINE = "glomers.running_goroutine";

/** The global variable in which GoPreemption.java counts the preemptions of a step. */
const PREEMPTION_COUNT = "glomers.preemption_count";

/** The descriptors with which the functions in GoObservation.Hook report their calls. */
const Hook = {
  READY: -101,
  UNMARSHAL: -102,
  SELECT: -103,
  RANGE_OVER_CHANNEL: -104,
  HANDLE: -105,
  DECODE: -106,
  READ_FROM_MEMORY: -107,
  EXECUTE: -108,
  YIELD: -109,
};

/** The prefix of the methods of a `json.Decoder`. */
const DECODER = "encoding/json.(*Decoder).";

/** The values of a goroutine's `atomicstatus` in which its registers are saved in `sched`. */
const Status = { RUNNABLE: 1, WAITING: 4 };

// The first fields of two of Go's structures. The offsets within `g` vary, so they are read from
// the module.
const GOBUF_SP = 0; // runtime.gobuf.sp
const GOBUF_PC = WORD_BYTES; // runtime.gobuf.pc
const STACK_HI = WORD_BYTES; // runtime.stack.hi
const STACK_BYTES = 2 * WORD_BYTES; // In `g`, the field `stackguard0` follows the field `stack`.

const NEWLINE = 10;

/**
 * The tables of the engine's only module, or the reason why it has none. They are found on demand.
 *
 * @type {RuntimeTables | RangeError | undefined}
 */
let tables;

/**
 * Starts to observe a guest that has not run yet. Returns undefined if its module was not prepared,
 * and the reason if the module's runtime cannot be read.
 *
 * @param {Guest} guest
 */
export function observeGoroutines(guest) {
  const isObserved = guest.exports[IS_OBSERVED];
  if (!(isObserved instanceof WebAssembly.Global)) {
    return undefined;
  }
  if (tables === undefined) {
    tables = findTables(new GoImage(guest.memory.buffer));
  }
  if (tables instanceof RangeError) {
    return tables;
  }
  isObserved.value = 1;
  return new GoObserver(guest, tables);
}

/**
 * @param {GoImage} image
 * @returns {RuntimeTables | RangeError}
 */
function findTables(image) {
  try {
    return {
      symbols: new GoSymbols(image),
      fields: readGoroutineFields(image),
      waitReason: findWaitReasons(image),
    };
  } catch (error) {
    if (error instanceof RangeError) {
      return error; // A new version of Go or an obfuscator has changed the tables.
    }
    throw error;
  }
}

/** In this class, `g` is the address of the runtime's structure for a goroutine. */
class GoObserver {
  #exports;
  #memory;
  #fields;
  #waitReason;
  #stacks;
  #causes = new Causes();

  /**
   * Go reuses the structure of a finished goroutine, and never frees it.
   *
   * @type {Set<number>}
   */
  #allGoroutines = new Set();

  /** The address of the `json.Decoder` that reads stdin, or 0 while none is known. */
  #decoderOfStdin = 0;

  /** The address of the decoder that was called last. */
  #latestDecoder = 0;

  /** The goroutine that has just read stdin in `Decoder.More`, and will call `Decode` next. */
  #peekingGoroutine = 0;

  /**
   * The writer of the text that no newline has ended yet.
   *
   * @type {Goroutine | undefined}
   */
  #writerOfOpenLine;

  /**
   * The handlers of Maelstrom's library that have sent nothing so far, by their causes.
   *
   * @type {Map<number, Goroutine>}
   */
  #silentHandlers = new Map();

  /** @type {Goroutine[]} */
  #unreportedWriters = [];

  /** @type {Goroutine[]} */
  #unreportedGoroutines = [];

  /** @type {{ thread: number, cause: number, stack?: number, preemption?: number }[]} */
  #unreportedSlices = [];

  /** Whether a fault preempts goroutines in this step. */
  #preempts = false;

  /**
   * @param {Guest} guest
   * @param {RuntimeTables} runtime
   */
  constructor(guest, runtime) {
    this.#exports = guest.exports;
    this.#memory = guest.memory;
    this.#fields = runtime.fields;
    this.#waitReason = runtime.waitReason;
    this.#stacks = new GoStacks(runtime.symbols, guest.memory);
  }

  /** Returns what has been observed since the previous call, as JSON. */
  takeReport() {
    const report = {
      newStacks: this.#stacks.takeNewStacks(),
      writers: this.#unreportedWriters.splice(0),
      goroutines: this.#unreportedGoroutines.splice(0),
      slices: this.#unreportedSlices.splice(0),
    };
    return Object.values(report).every((list) => list.length === 0) ? "" : JSON.stringify(report);
  }

  /**
   * @param {Uint8Array} input
   * @param {boolean} preempts
   */
  onStepBegin(input, preempts) {
    this.#preempts = preempts;
    this.#causes.addInput(input);
  }

  /**
   * Handles the call of a function that reports its calls, and ignores those of GoRefusals.java.
   *
   * @param {number} descriptor
   * @param {number} stackPointer points to the return address, which the arguments follow
   */
  onCall(descriptor, stackPointer) {
    if (descriptor === Hook.READY) {
      // func runqput(pp *p, gp *g, next bool)
      const g = argumentWord(this.#memory, stackPointer, 1);
      this.#allGoroutines.add(g);
      this.#causes.onReady(this.#idOf(g), this.#word(g + this.#fields.parentGoid));
    } else if (descriptor === Hook.UNMARSHAL) {
      // func Unmarshal(data []byte, v any)
      this.#onDecodeOf(stackPointer + WORD_BYTES);
    } else if (descriptor === Hook.READ_FROM_MEMORY) {
      // Each of these readers begins with its bytes or its string.
      this.#onDecodeOf(argumentWord(this.#memory, stackPointer, 0));
    } else if (descriptor === Hook.DECODE && !this.#failsStackCheck(stackPointer)) {
      this.#onDecode(argumentWord(this.#memory, stackPointer, 0));
    } else if (descriptor === Hook.SELECT) {
      this.#causes.onSelect(this.#runningId());
    } else if (descriptor === Hook.RANGE_OVER_CHANNEL) {
      this.#causes.onRangeOverChannel(this.#runningId());
    } else if (descriptor === Hook.HANDLE) {
      const { cause } = this.#causes.taskOf(this.#runningId());
      const stack = this.#stacks.ofHandler(stackPointer);
      this.#silentHandlers.set(cause, { stack, cause, isHandler: true, state: "returned" });
    } else if (descriptor === Hook.EXECUTE && this.#preempts) {
      // func execute(gp *g, inheritTime bool)
      const thread = this.#idOf(argumentWord(this.#memory, stackPointer, 0));
      this.#unreportedSlices.push({ thread, cause: this.#causes.currentTaskOf(thread).cause });
    } else if (descriptor === Hook.YIELD && this.#preempts) {
      // func goschedImpl(gp *g, preempted bool)
      this.#onYield(argumentWord(this.#memory, stackPointer, 0));
    }
  }

  /**
   * Returns whether a function that has just been called will be suspended at once. It then starts
   * over, and reports the same call again.
   *
   * @param {number} stackPointer
   */
  #failsStackCheck(stackPointer) {
    const g = this.#global(RUNNING_GOROUTINE);
    return stackPointer <= this.#word(g + this.#fields.stack + STACK_BYTES);
  }

  /** @param {number} g a goroutine that was preempted, or that has called `runtime.Gosched` */
  #onYield(g) {
    const { stack, cause } = this.#describeSuspended(g, "runnable");
    if (!this.#stacks.functionsOf(stack).includes("runtime.Gosched")) {
      const preemption = this.#global(PREEMPTION_COUNT);
      this.#unreportedSlices.pop();
      this.#unreportedSlices.push({ thread: this.#idOf(g), cause, stack, preemption });
    }
  }

  /** @param {number} header the address of a slice or a string that may be a line of stdin */
  #onDecodeOf(header) {
    const [start, length] = [this.#word(header), this.#word(header + WORD_BYTES)];
    if (start + length <= this.#memory.buffer.byteLength) {
      this.#causes.onDecode(this.#runningId(), this.#memory.bytes(start, length));
    }
  }

  /** @param {number} decoder */
  #onDecode(decoder) {
    this.#latestDecoder = decoder;
    if (this.#peekingGoroutine === this.#runningId()) {
      this.#decoderOfStdin = decoder;
      this.#peekingGoroutine = 0;
    }
    if (decoder === this.#decoderOfStdin) {
      this.#causes.onDecodeOfNextLine(this.#runningId());
    }
  }

  /** Each call of a decoder of stdin takes one line. Any other reader is done with its line. */
  onReadOfStdin() {
    const callers = this.#stacks.functionsOf(this.#describeRunning().stack);
    if (!callers.includes(DECODER + "Decode")) {
      this.#causes.release(this.#runningId());
      this.#peekingGoroutine = callers.includes(DECODER + "More") ? this.#runningId() : 0;
    } else if (this.#decoderOfStdin === 0) {
      this.#decoderOfStdin = this.#latestDecoder;
      this.#causes.onDecodeOfNextLine(this.#runningId());
    }
  }

  /**
   * Reports a writer for each line that these bytes end: the goroutine that began the line.
   *
   * @param {Uint8Array} bytes
   */
  onWriteToStdout(bytes) {
    const lineCount = bytes.reduce((count, byte) => count + Number(byte === NEWLINE), 0);
    const writer = this.#describeRunning();
    this.#silentHandlers.delete(writer.cause);
    if (lineCount > 1) {
      writer.cause = NO_CAUSE; // Other goroutines may have filled the buffer that is flushed here.
    }
    for (let line = 0; line < lineCount; line++) {
      this.#unreportedWriters.push(this.#writerOfOpenLine ?? writer);
      this.#writerOfOpenLine = undefined;
    }
    if (bytes.length > 0 && bytes.at(-1) !== NEWLINE) {
      this.#writerOfOpenLine ??= writer;
    }
  }

  /** Reports the goroutine that ends the program. */
  onExit() {
    this.#unreportedGoroutines.push(this.#describeRunning());
  }

  /**
   * Reports all goroutines of a guest that is between two steps, the oldest first, and then the
   * handlers that have returned without sending anything.
   */
  dumpGoroutines() {
    const { atomicstatus, waitreason } = this.#fields;
    for (const g of [...this.#allGoroutines].sort((a, b) => this.#idOf(a) - this.#idOf(b))) {
      const status = this.#word(g + atomicstatus);
      if (status === Status.WAITING || status === Status.RUNNABLE) {
        const reason = this.#memory.view.getUint8(g + waitreason);
        const state = status === Status.WAITING ? this.#waitReason(reason) : "runnable";
        const goroutine = this.#describeSuspended(g, state);
        this.#unreportedGoroutines.push(goroutine);
        this.#silentHandlers.delete(goroutine.cause);
      }
    }
    this.#silentHandlers.forEach((handler) => this.#unreportedGoroutines.push(handler));
  }

  /**
   * @param {number} g a goroutine whose registers are saved in `sched`
   * @param {string} state
   */
  #describeSuspended(g, state) {
    const sched = g + this.#fields.sched;
    return this.#describe(g, state, this.#word(sched + GOBUF_PC), this.#word(sched + GOBUF_SP));
  }

  /** Describes the goroutine that is calling the host, with its return address on its stack. */
  #describeRunning() {
    const stackPointer = this.#global(STACK_POINTER);
    const g = this.#global(RUNNING_GOROUTINE);
    return this.#describe(g, "running", this.#word(stackPointer), stackPointer + WORD_BYTES);
  }

  /**
   * @param {number} g
   * @param {string} state
   * @param {number} pc a return address into the innermost function
   * @param {number} stackPointer the start of that function's frame
   * @returns {Goroutine}
   */
  #describe(g, state, pc, stackPointer) {
    const { cause, isHandler } = this.#causes.currentTaskOf(this.#idOf(g));
    const stackEnd = this.#word(g + this.#fields.stack + STACK_HI);
    const stack = this.#stacks.walk(pc, stackPointer, stackEnd, this.#word(g + this.#fields.gopc));
    return { stack, cause, isHandler, state };
  }

  #runningId() {
    return this.#idOf(this.#global(RUNNING_GOROUTINE));
  }

  /** @param {number} g */
  #idOf(g) {
    return this.#word(g + this.#fields.goid);
  }

  /** @param {string} name */
  #global(name) {
    return Number(/** @type {WebAssembly.Global} */ (this.#exports[name]).value);
  }

  /**
   * Reads the lower half of a word, which holds all of a pointer or a program counter.
   *
   * @param {number} address
   */
  #word(address) {
    return this.#memory.getU32(address);
  }
}
