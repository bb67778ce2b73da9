/** Reads and writes the arguments and results of WASI calls in a guest's memory. */
export class GuestMemory {
  #getMemory;

  /** Asking the memory for its buffer is slow. A buffer has no length once the memory has grown. */
  #bytes = new Uint8Array();
  #view = new DataView(this.#bytes.buffer);

  /** @param {() => WebAssembly.Memory} getMemory works once the guest has been instantiated */
  constructor(getMemory) {
    this.#getMemory = getMemory;
  }

  /** Returns all of the memory. Like each view of it, it is valid until the guest runs again. */
  get buffer() {
    return this.view.buffer;
  }

  get view() {
    if (this.#bytes.length === 0) {
      this.#bytes = new Uint8Array(this.#getMemory().buffer);
      this.#view = new DataView(this.#bytes.buffer);
    }
    return this.#view;
  }

  /**
   * @param {number} address
   * @param {number} length
   */
  bytes(address, length) {
    return new Uint8Array(this.buffer, address, length);
  }

  /**
   * @param {number} address
   * @param {number} length
   */
  text(address, length) {
    return new TextDecoder().decode(this.bytes(address, length));
  }

  /**
   * Returns the buffers that an array of `iovec` structures describes.
   *
   * @param {number} address
   * @param {number} count
   */
  buffers(address, count) {
    const buffers = [];
    for (let iovec = address; iovec < address + 8 * count; iovec += 8) {
      buffers.push(this.bytes(this.getU32(iovec), this.getU32(iovec + 4)));
    }
    return buffers;
  }

  /** @param {number} address */
  getU32(address) {
    return this.view.getUint32(address, true);
  }

  /**
   * @param {number} address
   * @param {number} value
   */
  setU32(address, value) {
    this.view.setUint32(address, value, true);
  }

  /**
   * @param {number} address
   * @param {bigint | number} value
   */
  setU64(address, value) {
    this.view.setBigUint64(address, BigInt(value), true);
  }
}
