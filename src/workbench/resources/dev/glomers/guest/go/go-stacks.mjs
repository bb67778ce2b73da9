// Walks the stacks of goroutines in a guest's memory. A run has many messages but few different
// stacks, so each stack is described once, and is then referred to by its number.

/** @import { GuestMemory } from "../wasm/engine/memory.mjs" */
/** @import { Frame, GoSymbols } from "./go-symbols.mjs" */

/**
 * @typedef {object} Stack
 * @property {Frame[]} frames the calls, innermost first
 * @property {Frame[]} goStatement the go statement that has started the goroutine
 * @property {Frame[]} handler the first line of the handler that Maelstrom's library has called
 */

/** The function of Maelstrom's library that calls a handler, which is its second argument. */
const CALLS_HANDLER = "github.com/jepsen-io/maelstrom/demo/go.(*Node).handleMessage";

export const WORD_BYTES = 8;
const MAX_FRAMES = 100;

/**
 * Reads an argument of a Go function that has just been called. On WebAssembly, Go passes all
 * arguments on the stack, behind the return address. A string takes two words, and a slice three.
 *
 * @param {GuestMemory} memory
 * @param {number} stackPointer the address of the return address
 * @param {number} index the position among the words of the arguments; a receiver has position 0
 */
export function argumentWord(memory, stackPointer, index) {
  return memory.getU32(stackPointer + (1 + index) * WORD_BYTES);
}

export class GoStacks {
  #symbols;
  #memory;

  /** @type {Map<string, number>} */
  #numbersByStack = new Map();

  /** @type {Stack[]} */
  #stacks = [];
  #reportedCount = 0;

  /**
   * @param {GoSymbols} symbols
   * @param {GuestMemory} memory
   */
  constructor(symbols, memory) {
    this.#symbols = symbols;
    this.#memory = memory;
  }

  /** Returns the stacks that have got their numbers since the previous call, in that order. */
  takeNewStacks() {
    const unreported = this.#stacks.slice(this.#reportedCount);
    this.#reportedCount = this.#stacks.length;
    return unreported;
  }

  /** @param {number} number the number of a stack */
  functionsOf(number) {
    return this.#stacks[number].frames.map((frame) => frame.name);
  }

  /**
   * Follows the return addresses to the end of a stack, and returns the number of that stack.
   *
   * @param {number} pc a return address into the innermost function
   * @param {number} stackPointer the start of that function's frame
   * @param {number} stackEnd the address behind the outermost frame
   * @param {number} goStatement the return address of the go statement
   */
  walk(pc, stackPointer, stackEnd, goStatement) {
    const returnAddresses = [];
    let handlerEntry = 0;
    while (returnAddresses.length < MAX_FRAMES) {
      const site = this.#symbols.callSite(pc);
      if (site === undefined) {
        break;
      }
      returnAddresses.push(pc);
      stackPointer += site.frameBytes;
      if (stackPointer >= stackEnd) {
        break;
      }
      if (site.frames.at(-1)?.name === CALLS_HANDLER) {
        handlerEntry = this.#handlerEntry(stackPointer);
      }
      pc = this.#memory.getU32(stackPointer);
      stackPointer += WORD_BYTES;
    }
    return this.#number(returnAddresses, goStatement, handlerEntry);
  }

  /**
   * Returns the number of a stack that has only the handler which the library is about to call.
   *
   * @param {number} stackPointer points to the return address of CALLS_HANDLER
   */
  ofHandler(stackPointer) {
    return this.#number([], 0, this.#handlerEntry(stackPointer));
  }

  /**
   * Returns the first program counter of the handler that the library is calling. A module does not
   * say which version of the library it has, so the argument may be anything. It is followed only
   * inside the memory, and the result is ignored unless it lies in a function.
   *
   * @param {number} stackPointer points to the return address of CALLS_HANDLER
   */
  #handlerEntry(stackPointer) {
    const handler = this.#memory.getU32(stackPointer + 2 * WORD_BYTES);
    const isInMemory = handler + WORD_BYTES <= this.#memory.buffer.byteLength;
    return isInMemory ? this.#memory.getU32(handler) : 0;
  }

  /**
   * @param {number[]} returnAddresses
   * @param {number} goStatement the return address of the go statement
   * @param {number} handlerEntry the first program counter of the handler, or 0
   */
  #number(returnAddresses, goStatement, handlerEntry) {
    const key = [goStatement, handlerEntry, ...returnAddresses].join();
    let number = this.#numbersByStack.get(key);
    if (number === undefined) {
      number = this.#numbersByStack.size;
      this.#numbersByStack.set(key, number);
      /** @param {number} address */
      const framesAt = (address) => this.#symbols.callSite(address)?.frames ?? [];
      const handler = this.#symbols.declaration(handlerEntry);
      this.#stacks.push({
        frames: returnAddresses.flatMap(framesAt),
        goStatement: framesAt(goStatement),
        handler: handler === undefined ? [] : [handler],
      });
    }
    return number;
  }
}
