// Turns program counters into source lines, with the tables (pclntab) that Go's linker puts into a
// module's memory for the runtime's own tracebacks. The names of the structures are those in Go's
// package runtime. The table's magic number stands for the layout of the table itself. The
// structure moduledata changes without notice, so its fields are found by their values.

/** @import { GoImage } from "./go-image.mjs" */

/**
 * @typedef {object} Frame A position in the source.
 * @property {string} name the function, with the path of its package
 * @property {string} file
 * @property {number} line
 *
 * @typedef {Frame & { declarationLine: number }} CallFrame
 *
 * @typedef {object} CallSite What the tables say about a return address.
 * @property {number} frameBytes the size of the function's stack frame
 * @property {CallFrame[]} frames the inlined calls, innermost first, and then the function itself
 *
 * @typedef {object} GoFunction
 * @property {number} record the address of the function's `_func`
 * @property {number} entry the function's first program counter
 */

/** The first bytes of `pcHeader`: a magic number, and the sizes of instructions and pointers. */
const HEADER_START = Buffer.from([0xf1, 0xff, 0xff, 0xff, 0, 0, 1, 8]);

const Header = { FUNCTION_COUNT: 8, NAMES: 32, UNITS: 40, FILES: 48, VALUES: 56, FUNCTIONS: 64 };
const InlinedCall = { NAME: 4, PARENT_PC: 8, DECLARATION_LINE: 12, BYTES: 16 };
const Func = {
  NAME: 4,
  FRAME_SIZE_TABLE: 16,
  FILE_TABLE: 20,
  LINE_TABLE: 24,
  TABLE_COUNT: 28,
  UNIT: 32,
  DECLARATION_LINE: 36,
  DATA_COUNT: 43,
  TABLES: 44,
};

/** The positions of `PCDATA_InlTreeIndex` and `FUNCDATA_InlTree` in the arrays behind `_func`. */
const INLINE_TABLE = 2;
const INLINE_TREE = 3;
const NO_DATA = 0xffffffff;

/** The upper bits of a program counter select a function, and the lower 16 a position in it. */
const PCS_PER_FUNCTION = 1 << 16;

/** The wrapper of a method value does nothing but call the method, so it has few positions. */
const MAX_WRAPPER_PCS = 1000;

/** The part of `moduledata` that is searched. The structure is smaller in every known version. */
const MODULE_DATA_WORDS = 128;

/** This many functions with inlined calls must agree on the address of their trees. */
const SAMPLE_SIZE = 50;

export class GoSymbols {
  #image;
  #header;

  /** The program counter of the first function, which is `moduledata.minpc`. */
  #firstEntry;

  /** The address to which the offsets of inline trees are relative: `moduledata.gofunc`. */
  #functionData;

  /** @type {Map<number, CallSite | undefined>} */
  #sitesByAddress = new Map();

  /**
   * Finds the tables, and throws a RangeError if one of them is missing or unlike those of Go.
   *
   * @param {GoImage} image
   */
  constructor(image) {
    this.#image = image;
    this.#header = image.find(HEADER_START);
    const moduleData = image.findWords(this.#header, this.#table(Header.NAMES));
    const fields = Array.from({ length: MODULE_DATA_WORDS }, (_, i) =>
      image.word(moduleData + 8 * i),
    );
    this.#firstEntry = this.#findFirstEntry(fields);
    this.#functionData = this.#findFunctionData(fields);
    const main = this.#functionNamed("runtime.main");
    if (!main || !this.#framesAt(main, main.entry)[0]?.file.endsWith("runtime/proc.go")) {
      throw new RangeError("the table of lines does not have runtime.main in its file");
    }
  }

  /**
   * Finds `minpc` and `maxpc`, the two neighbors that enclose all program counters.
   *
   * @param {number[]} fields
   */
  #findFirstEntry(fields) {
    const count = this.#word(this.#header + Header.FUNCTION_COUNT);
    const first = fields.find(
      (min, i) =>
        min > 0 &&
        min % PCS_PER_FUNCTION === 0 &&
        Math.abs((fields[i + 1] - min) / PCS_PER_FUNCTION - count) <= 2,
    );
    if (first === undefined) {
      throw new RangeError("moduledata lacks the range of the program counters");
    }
    return first;
  }

  /**
   * Finds the only address from which every sampled inline tree begins with a plausible call.
   *
   * @param {number[]} fields
   */
  #findFunctionData(fields) {
    const trees = this.#functions()
      .map((func) => this.#inlineTreeOf(func))
      .filter((tree) => tree !== NO_DATA)
      .slice(0, SAMPLE_SIZE);
    const candidates = [...new Set(fields)].filter((base) =>
      trees.every((tree) => this.#isInlinedCall(base + tree)),
    );
    if (candidates.length !== 1) {
      throw new RangeError("moduledata lacks the address of the inlined calls");
    }
    return candidates[0];
  }

  /** @param {number} address */
  #isInlinedCall(address) {
    if (address + InlinedCall.BYTES > this.#image.bytes.length) {
      return false;
    }
    const name = this.#table(Header.NAMES) + this.#word(address + InlinedCall.NAME);
    const isStartOfName =
      name > this.#table(Header.NAMES) &&
      name < this.#table(Header.UNITS) &&
      this.#image.bytes[name - 1] === 0;
    return isStartOfName && this.#word(address + InlinedCall.PARENT_PC) < PCS_PER_FUNCTION;
  }

  /**
   * Returns the first line of a function.
   *
   * @param {string} wasmName the function's name in the module, where "_" replaces punctuation
   * @returns {Frame | undefined}
   */
  declarationOfNamed(wasmName) {
    const func = this.#functions().find(
      (each) => this.#nameOf(each).replace(/[^\w.]/g, "_") === wasmName,
    );
    return func && this.declaration(func.entry);
  }

  /**
   * Describes a return address, or returns undefined if it is in no function.
   *
   * @param {number} returnAddress
   */
  callSite(returnAddress) {
    if (!this.#sitesByAddress.has(returnAddress)) {
      const func = this.#functionAt(returnAddress);
      const site = func && {
        frameBytes: this.#lookUp(func, Func.FRAME_SIZE_TABLE, returnAddress),
        // The call itself precedes its return address. A new goroutine begins at an entry instead.
        frames: this.#framesAt(func, Math.max(func.entry, returnAddress - 1)),
      };
      this.#sitesByAddress.set(returnAddress, site);
    }
    return this.#sitesByAddress.get(returnAddress);
  }

  /**
   * Returns the first line of the function that a `func` value calls.
   *
   * @param {number} entry the program counter in the value
   * @returns {Frame | undefined}
   */
  declaration(entry) {
    const called = this.#functionAt(entry);
    if (called === undefined) {
      return undefined;
    }
    // A method value points to a wrapper. The method exists by itself, or is inlined there.
    const name = this.#nameOf(called).replace(/-fm$/, "");
    const func = this.#functionNamed(name) ?? called;
    for (let pc = func.entry; pc < func.entry + MAX_WRAPPER_PCS; pc++) {
      const frame = this.#framesAt(func, pc).find((each) => each.name === name);
      if (frame !== undefined) {
        return { name, file: frame.file, line: frame.declarationLine };
      }
    }
    return undefined;
  }

  /**
   * @param {GoFunction} func
   * @param {number} pc
   * @returns {CallFrame[]}
   */
  #framesAt(func, pc) {
    const line = this.#lookUp(func, Func.LINE_TABLE, pc);
    if (line < 0) {
      return [];
    }
    const fileIndex = this.#word(func.record + Func.UNIT) + this.#lookUp(func, Func.FILE_TABLE, pc);
    const fileOffset = this.#word(this.#table(Header.UNITS) + 4 * fileIndex);
    const file = this.#image.text(this.#table(Header.FILES) + fileOffset);
    const call = this.#inlinedCallAt(func, pc);
    if (call === undefined) {
      const declarationLine = this.#word(func.record + Func.DECLARATION_LINE);
      return [{ name: this.#nameOf(func), file, line, declarationLine }];
    }
    const name = this.#nameAt(call + InlinedCall.NAME);
    const declarationLine = this.#word(call + InlinedCall.DECLARATION_LINE);
    const callers = this.#framesAt(func, func.entry + this.#word(call + InlinedCall.PARENT_PC));
    return [{ name, file, line, declarationLine }, ...callers];
  }

  /**
   * Returns the address of the innermost `inlinedCall` at a position, if there is one.
   *
   * @param {GoFunction} func
   * @param {number} pc
   */
  #inlinedCallAt(func, pc) {
    const tree = this.#inlineTreeOf(func);
    const index = tree === NO_DATA ? -1 : this.#lookUp(func, Func.TABLES + 4 * INLINE_TABLE, pc);
    return index < 0 ? undefined : this.#functionData + tree + index * InlinedCall.BYTES;
  }

  /**
   * Returns the offset of a function's inlined calls, or NO_DATA.
   *
   * @param {GoFunction} func
   */
  #inlineTreeOf(func) {
    const tableCount = this.#word(func.record + Func.TABLE_COUNT);
    const dataCount = this.#image.bytes[func.record + Func.DATA_COUNT];
    return tableCount <= INLINE_TABLE || dataCount <= INLINE_TREE
      ? NO_DATA
      : this.#word(func.record + Func.TABLES + 4 * (tableCount + INLINE_TREE));
  }

  /**
   * Returns the value that one of a function's tables gives a position, or else -1. A table is a
   * list of pairs: the change of the value, and the number of positions that have the new value.
   *
   * @param {GoFunction} func
   * @param {number} tableField the field of `_func` that refers to the table
   * @param {number} pc
   */
  #lookUp(func, tableField, pc) {
    const table = this.#word(func.record + tableField);
    let cursor = this.#table(Header.VALUES) + table;
    const readVarint = () => {
      let result = 0;
      for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
        byte = this.#image.bytes[cursor++];
        result |= (byte & 0x7f) << shift;
      }
      return result;
    };
    let value = -1;
    for (let end = func.entry, isFirst = true; table !== 0; isFirst = false) {
      const zigzag = readVarint();
      if (zigzag === 0 && !isFirst) {
        break;
      }
      value += (zigzag >>> 1) ^ -(zigzag & 1);
      end += readVarint();
      if (pc < end) {
        return value;
      }
    }
    return -1;
  }

  /** @param {number} pc */
  #functionAt(pc) {
    // Functions are numbered without gaps, in the order of the table.
    const index = Math.floor((pc - this.#firstEntry) / PCS_PER_FUNCTION);
    const exists = index >= 0 && index < this.#word(this.#header + Header.FUNCTION_COUNT);
    return exists ? this.#function(index) : undefined;
  }

  /** @param {string} name */
  #functionNamed(name) {
    return this.#functions().find((func) => this.#nameOf(func) === name);
  }

  #functions() {
    const length = this.#word(this.#header + Header.FUNCTION_COUNT);
    return Array.from({ length }, (_, index) => this.#function(index));
  }

  /**
   * @param {number} index
   * @returns {GoFunction}
   */
  #function(index) {
    const table = this.#table(Header.FUNCTIONS);
    return {
      record: table + this.#word(table + 8 * index + 4),
      entry: this.#firstEntry + index * PCS_PER_FUNCTION,
    };
  }

  /** @param {GoFunction} func */
  #nameOf(func) {
    return this.#nameAt(func.record + Func.NAME);
  }

  /** @param {number} field the address of an offset into the table of names */
  #nameAt(field) {
    return this.#image.text(this.#table(Header.NAMES) + this.#word(field));
  }

  /** @param {number} headerField */
  #table(headerField) {
    return this.#header + this.#word(this.#header + headerField);
  }

  /** @param {number} address */
  #word(address) {
    return this.#image.word(address);
  }
}
