/** The error codes of WASI that the engine uses. */
export const Errno = {
  SUCCESS: 0,
  AGAIN: 6,
  BADF: 8,
  EXIST: 20,
  INVAL: 28,
  ISDIR: 31,
  NOENT: 44,
  NOSYS: 52,
  NOTDIR: 54,
  NOTEMPTY: 55,
  SPIPE: 70,
};

/** Makes the current WASI call return an error code to the guest. */
export class WasiError extends Error {
  /** @param {number} errno */
  constructor(errno) {
    super();
    this.errno = errno;
  }
}

/**
 * @param {boolean} condition
 * @param {number} errno
 * @returns {asserts condition}
 */
export function failUnless(condition, errno) {
  if (!condition) {
    throw new WasiError(errno);
  }
}
