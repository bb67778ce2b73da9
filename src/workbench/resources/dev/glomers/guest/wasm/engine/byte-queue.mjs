/** A first-in, first-out buffer of bytes, such as a pipe has. */
export class ByteQueue {
  #bytes = new Uint8Array(4096);
  #start = 0;
  #end = 0;

  get length() {
    return this.#end - this.#start;
  }

  /** @param {Uint8Array} bytes */
  append(bytes) {
    if (this.#end + bytes.length > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(4096, 2 * (this.length + bytes.length)));
      larger.set(this.#bytes.subarray(this.#start, this.#end));
      this.#bytes = larger;
      this.#end = this.length;
      this.#start = 0;
    }
    this.#bytes.set(bytes, this.#end);
    this.#end += bytes.length;
  }

  /**
   * Removes and returns the oldest bytes. The result is valid only until the next append.
   *
   * @param {number} maxCount
   */
  take(maxCount) {
    const taken = this.#bytes.subarray(this.#start, Math.min(this.#end, this.#start + maxCount));
    this.#start += taken.length;
    if (this.length === 0) {
      this.#start = 0;
      this.#end = 0;
    }
    return taken;
  }
}
