// The base of the three classes that implement the WASI calls.

/** @import { Descriptors } from "./descriptors.mjs" */
/** @import { Guest } from "./guest.mjs" */

/**
 * Holds the state of one guest on which the calls work. Each public method of a subclass is the
 * WASI call of the same name. Results go to "Out" addresses.
 */
export class WasiCalls {
  /**
   * @param {Guest} guest
   * @param {Descriptors} descriptors
   */
  constructor(guest, descriptors) {
    /** @protected */
    this.guest = guest;
    /** @protected */
    this.memory = guest.memory;
    /** @protected */
    this.files = guest.files;
    /** @protected */
    this.descriptors = descriptors;
  }
}
