/** Reads and writes the arguments and results of WASI calls in a guest's memory. */
export class GuestMemory {
  #currentBuffer;
  #buffer = new ArrayBuffer(0);
  #bytes = new Uint8Array(0);
  #view = new DataView(this.#buffer);

  /** @param {() => ArrayBuffer} currentBuffer returns the memory, which changes when it grows */
  constructor(currentBuffer) {
    this.#currentBuffer = currentBuffer;
  }

  get view() {
    this.#followGrowth();
    return this.#view;
  }

  /** Growing the memory detaches the old buffer, whose views then have the length 0. */
  #followGrowth() {
    if (this.#bytes.length === 0) {
      this.#buffer = this.#currentBuffer();
      this.#bytes = new Uint8Array(this.#buffer);
      this.#view = new DataView(this.#buffer);
    }
  }

  /**
   * @param {number} address
   * @param {number} length
   */
  bytes(address, length) {
    this.#followGrowth();
    return new Uint8Array(this.#buffer, address, length);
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
      const start = this.view.getUint32(iovec, true);
      buffers.push(this.bytes(start, this.view.getUint32(iovec + 4, true)));
    }
    return buffers;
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
