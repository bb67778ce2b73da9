// Observes the goroutines of a Go guest: which one writes each line of stdout, which one exits, and
// where all of them wait. The observer only reads the guest's memory, so it cannot change a run.
// GoObservation.java prepares the module, and Observations.java explains the fields of a report.

import { Causes, NO_CAUSE } from "./go-causes.mjs";
import { GoSymbols } from "./go-symbols.mjs";
import { GuestMemory } from "./memory.mjs";

/** @import { Frame } from "./go-symbols.mjs" */

/**
 * @typedef {object} Stack
 * @property {Frame[]} frames
 * @property {Frame[]} goStatement
 * @property {Frame[]} handler
 *
 * @typedef {object} Goroutine
 * @property {number} stack
 * @property {number} cause
 * @property {boolean} isHandler
 * @property {string} state
 *
 * @typedef {object} Report
 * @property {Stack[]} newStacks
 * @property {Goroutine[]} writers
 * @property {Goroutine[]} goroutines
 */

/** The global variables that GoObservation.java exports. */
const IS_OBSERVED = "glomers.is_observed";
const STACK_POINTER = "glomers.stack_pointer";
const RUNNING_GOROUTINE = "glomers.running_goroutine";

/** The descriptors with which the functions in GoObservation.Hook report their calls. */
const Hook = { READY: -101, DECODE: -102, SELECT: -103, RANGE_OVER_CHANNEL: -104, HANDLE: -105 };

/** The function of Maelstrom's library that calls a handler, which is its second argument. */
const CALLS_HANDLER = "github.com/jepsen-io/maelstrom/demo/go.(*Node).handleMessage";

/** The values of a goroutine's `atomicstatus` in which its registers are saved in `sched`. */
const Status = { RUNNABLE: 1, WAITING: 4 };

const WORD_BYTES = 8;
const MAX_FRAMES = 100;
const NEWLINE = 10;

/** @type {WeakMap<WebAssembly.Module, GoSymbols | undefined>} */
const symbolsByModule = new WeakMap();

/**
 * Starts to observe a guest that has not run yet. Returns undefined if its module is unsuitable.
 *
 * @param {WebAssembly.Module} module
 * @param {WebAssembly.Exports} exports
 */
export function observeGoroutines(module, exports) {
  const isObserved = exports[IS_OBSERVED];
  if (!(isObserved instanceof WebAssembly.Global)) {
    return undefined;
  }
  const memory = /** @type {WebAssembly.Memory} */ (exports.memory);
  if (!symbolsByModule.has(module)) {
    symbolsByModule.set(module, findSymbols(memory.buffer));
  }
  const symbols = symbolsByModule.get(module);
  isObserved.value = symbols === undefined ? 0 : 1;
  return symbols && new GoObserver(symbols, exports, new GuestMemory(() => memory.buffer));
}

/** @param {ArrayBuffer} memory */
function findSymbols(memory) {
  try {
    return new GoSymbols(memory);
  } catch (error) {
    if (error instanceof RangeError) {
      return undefined; // An obfuscator has changed the tables, for example.
    }
    throw error;
  }
}

/** In this class, `g` is the address of the runtime's structure for a goroutine. */
export class GoObserver {
  #symbols;
  #fields;
  #exports;
  #memory;
  #causes = new Causes();

  /**
   * Go reuses the structure of a finished goroutine, and never frees it.
   *
   * @type {Set<number>}
   */
  #allGoroutines = new Set();

  /**
   * Each stack is reported once, and is then referred to by its number.
   *
   * @type {Map<string, number>}
   */
  #numbersByStack = new Map();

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

  /** @type {Report} */
  #report = { newStacks: [], writers: [], goroutines: [] };

  /**
   * @param {GoSymbols} symbols
   * @param {WebAssembly.Exports} exports
   * @param {GuestMemory} memory
   */
  constructor(symbols, exports, memory) {
    this.#symbols = symbols;
    this.#fields = symbols.goroutineFields;
    this.#exports = exports;
    this.#memory = memory;
  }

  /** Returns what has been observed since the previous call, as JSON. */
  takeReport() {
    const report = this.#report;
    this.#report = { newStacks: [], writers: [], goroutines: [] };
    return Object.values(report).every((list) => list.length === 0) ? "" : JSON.stringify(report);
  }

  /** @param {Uint8Array} input */
  onInput(input) {
    this.#causes.addInput(input);
  }

  /**
   * Handles the call of a function that reports its calls, and ignores those of GoStubs.java.
   *
   * @param {number} descriptor
   * @param {number} stackPointer points to the return address, which the arguments follow
   */
  onCall(descriptor, stackPointer) {
    if (descriptor === Hook.READY) {
      const g = this.#word(stackPointer + 2 * WORD_BYTES);
      this.#allGoroutines.add(g);
      this.#causes.onReady(this.#idOf(g), this.#word(g + this.#fields.parentGoid));
    } else if (descriptor === Hook.DECODE) {
      // The decoder's first field is the slice with its input.
      const decoder = this.#word(stackPointer + WORD_BYTES);
      const json = this.#memory.bytes(this.#word(decoder), this.#word(decoder + WORD_BYTES));
      this.#causes.onDecode(this.#runningId(), json);
    } else if (descriptor === Hook.SELECT) {
      this.#causes.onSelect(this.#runningId());
    } else if (descriptor === Hook.RANGE_OVER_CHANNEL) {
      this.#causes.onRangeOverChannel(this.#runningId());
    } else if (descriptor === Hook.HANDLE) {
      const { cause } = this.#causes.taskOf(this.#runningId());
      const stack = this.#numberStack([], 0, this.#handlerEntry(stackPointer));
      this.#silentHandlers.set(cause, { stack, cause, isHandler: true, state: "returned" });
    }
  }

  /** A goroutine that reads more input is done with its previous line. */
  onReadOfStdin() {
    this.#causes.release(this.#runningId());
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
      this.#report.writers.push(this.#writerOfOpenLine ?? writer);
      this.#writerOfOpenLine = undefined;
    }
    if (bytes.length > 0 && bytes.at(-1) !== NEWLINE) {
      this.#writerOfOpenLine ??= writer;
    }
  }

  /** Reports the goroutine that ends the program. */
  onExit() {
    this.#report.goroutines.push(this.#describeRunning());
  }

  /**
   * Reports all goroutines of a guest that is between two steps, the oldest first, and then the
   * handlers that have returned without sending anything.
   */
  dumpGoroutines() {
    const { atomicstatus, waitreason, sched } = this.#fields;
    for (const g of [...this.#allGoroutines].sort((a, b) => this.#idOf(a) - this.#idOf(b))) {
      const status = this.#word(g + atomicstatus);
      if (status === Status.WAITING || status === Status.RUNNABLE) {
        const reason = this.#memory.view.getUint8(g + waitreason);
        const state = status === Status.WAITING ? this.#symbols.waitReason(reason) : "runnable";
        const [stackPointer, pc] = [this.#word(g + sched), this.#word(g + sched + WORD_BYTES)];
        const goroutine = this.#describe(g, state, pc, stackPointer);
        this.#report.goroutines.push(goroutine);
        this.#silentHandlers.delete(goroutine.cause);
      }
    }
    this.#silentHandlers.forEach((handler) => this.#report.goroutines.push(handler));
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
    const { cause, isHandler } = this.#causes.taskOf(this.#idOf(g));
    return { stack: this.#walkStack(g, pc, stackPointer), cause, isHandler, state };
  }

  /**
   * Follows the return addresses to the end of a stack, and returns the number of that stack.
   *
   * @param {number} g
   * @param {number} pc
   * @param {number} stackPointer
   */
  #walkStack(g, pc, stackPointer) {
    const stackEnd = this.#word(g + this.#fields.stack + WORD_BYTES);
    const returnAddresses = [];
    let handlerEntry = 0;
    for (let site; returnAddresses.length < MAX_FRAMES && (site = this.#symbols.callSite(pc)); ) {
      returnAddresses.push(pc);
      stackPointer += site.frameBytes;
      if (stackPointer >= stackEnd) {
        break;
      }
      if (site.frames.at(-1)?.name === CALLS_HANDLER) {
        handlerEntry = this.#handlerEntry(stackPointer);
      }
      pc = this.#word(stackPointer);
      stackPointer += WORD_BYTES;
    }
    return this.#numberStack(returnAddresses, this.#word(g + this.#fields.gopc), handlerEntry);
  }

  /**
   * Returns the first program counter of the handler that the library is calling.
   *
   * @param {number} stackPointer points to the return address of CALLS_HANDLER
   */
  #handlerEntry(stackPointer) {
    return this.#word(this.#word(stackPointer + 2 * WORD_BYTES));
  }

  /**
   * @param {number[]} returnAddresses
   * @param {number} goStatement the return address of the go statement
   * @param {number} handlerEntry the first program counter of the handler, or 0
   */
  #numberStack(returnAddresses, goStatement, handlerEntry) {
    const key = [goStatement, handlerEntry, ...returnAddresses].join();
    let number = this.#numbersByStack.get(key);
    if (number === undefined) {
      number = this.#numbersByStack.size;
      this.#numbersByStack.set(key, number);
      /** @param {number} address */
      const framesAt = (address) => this.#symbols.callSite(address)?.frames ?? [];
      const handler = this.#symbols.declaration(handlerEntry);
      this.#report.newStacks.push({
        frames: returnAddresses.flatMap(framesAt),
        goStatement: framesAt(goStatement),
        handler: handler === undefined ? [] : [handler],
      });
    }
    return number;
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
    return this.#memory.view.getUint32(address, true);
  }
}
