// Finds the data of Go's runtime in a module's initial memory. A module has no names for its
// variables, so each search begins with bytes that the data is known to contain.

const StructField = { OFFSET: 16, BYTES: 24 };
const STRING_HEADER_BYTES = 16;
const NEEDED_FIELDS = ["sched", "atomicstatus", "goid", "waitreason"];

/** A copy of a guest's initial memory. A method throws a RangeError if it finds nothing. */
export class GoImage {
  /** @param {ArrayBuffer} memory the memory of a guest that has not run yet */
  constructor(memory) {
    this.bytes = Buffer.from(memory.slice(0));
  }

  /**
   * Reads 32 bits. That is enough for a pointer too, because its upper half is always 0.
   *
   * @param {number} address
   */
  word(address) {
    return this.bytes.readUInt32LE(address);
  }

  /** @param {number} address the start of a text that ends with a zero byte */
  text(address) {
    return this.bytes.toString("utf8", address, this.bytes.indexOf(0, address));
  }

  /**
   * Returns the address of the first occurrence of some bytes.
   *
   * @param {Buffer | string} pattern
   * @param {number} [alignment] a number that must divide the address
   */
  find(pattern, alignment = 1) {
    let address = this.bytes.indexOf(pattern);
    while (address >= 0 && address % alignment !== 0) {
      address = this.bytes.indexOf(pattern, address + 1);
    }
    if (address < 0) {
      throw new RangeError("the module lacks a table of Go's runtime");
    }
    return address;
  }

  /**
   * Returns the first aligned address at which some numbers are stored as consecutive 64-bit words.
   *
   * @param {number[]} values
   */
  findWords(...values) {
    const pattern = Buffer.alloc(8 * values.length);
    values.forEach((value, index) => pattern.writeUInt32LE(value, 8 * index));
    return this.find(pattern, 8);
  }
}

/**
 * Returns the offset of each field in the structure `g`, which describes a goroutine. The offsets
 * come from the type information that Go keeps for reflection, in an array with one entry for each
 * field. The search begins at the field `parentGoid`, and reads on in both directions.
 *
 * @param {GoImage} image
 * @returns {Record<string, number>}
 */
export function readGoroutineFields(image) {
  /** @type {Record<string, number>} */
  const offsets = {};
  // A name consists of a byte of flags, its length and its text.
  const start = image.findWords(image.find("\x0aparentGoid") - 1);
  /** @type {(last: string, step: number) => void} */
  const readUntil = (last, step) => {
    for (let field = start; !(last in offsets); field += step) {
      const name = image.word(field);
      const text = image.bytes.toString("utf8", name + 2, name + 2 + image.bytes[name + 1]);
      offsets[text] = image.word(field + StructField.OFFSET);
    }
  };
  readUntil("stack", -StructField.BYTES);
  readUntil("gopc", StructField.BYTES);
  const missing = NEEDED_FIELDS.find((name) => !(name in offsets));
  if (missing !== undefined) {
    throw new RangeError(`a goroutine has no field ${missing}`);
  }
  return offsets;
}

/**
 * Returns a function that describes a `waitReason` as a traceback does, such as "chan send". The
 * search for the array `waitReasonStrings` begins at the text of its second element.
 *
 * @param {GoImage} image
 * @returns {(reason: number) => string}
 */
export function findWaitReasons(image) {
  const second = "GC assist marking";
  const array = image.findWords(image.find(second), second.length) - STRING_HEADER_BYTES;
  return (reason) => {
    const header = array + reason * STRING_HEADER_BYTES;
    const start = image.word(header);
    return image.bytes.toString("utf8", start, start + image.word(header + 8));
  };
}
