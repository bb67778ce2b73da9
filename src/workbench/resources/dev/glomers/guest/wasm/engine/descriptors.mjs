// The table of a guest's open streams and files.

import { Errno, failUnless } from "./errno.mjs";

/** @import { ByteQueue } from "./byte-queue.mjs" */
/** @import { Inode } from "./files.mjs" */

/**
 * @typedef {{ stream: ByteQueue, flags: number }} OpenStream
 * @typedef {{ inode: Inode, path: string, position: number, flags: number }} OpenFile
 */

/** The descriptor of the root directory, which is open when the guest starts. */
export const ROOT_FD = 3;

/** A method that takes a descriptor makes the current WASI call fail if it is unsuitable. */
export class Descriptors {
  /** @type {(OpenStream | OpenFile | undefined)[]} */
  #entries;

  /**
   * @param {ByteQueue[]} standardStreams stdin, stdout and stderr
   * @param {Inode} root
   */
  constructor(standardStreams, root) {
    this.#entries = standardStreams.map((stream) => ({ stream, flags: 0 }));
    this.#entries[ROOT_FD] = { inode: root, path: "/", position: 0, flags: 0 };
  }

  /** @param {number} fd */
  get(fd) {
    const open = this.#entries[fd];
    failUnless(open !== undefined, Errno.BADF);
    return open;
  }

  /** @param {number} fd */
  getFile(fd) {
    const open = this.get(fd);
    failUnless("inode" in open, Errno.SPIPE);
    return open;
  }

  /**
   * Returns whether a descriptor is open and refers to a stream. This method never fails.
   *
   * @param {number} fd
   * @param {ByteQueue} stream
   */
  refersTo(fd, stream) {
    const open = this.#entries[fd];
    return open !== undefined && "stream" in open && open.stream === stream;
  }

  /**
   * Returns the new descriptor, which is the lowest free one above the initial ones.
   *
   * @param {OpenStream | OpenFile} open
   */
  add(open) {
    const freeFd = this.#entries.indexOf(undefined, ROOT_FD + 1);
    const fd = freeFd < 0 ? this.#entries.length : freeFd;
    this.#entries[fd] = open;
    return fd;
  }

  /** @param {number} fd */
  close(fd) {
    this.get(fd);
    this.#entries[fd] = undefined;
  }

  openInodes() {
    return this.#entries.flatMap((open) => (open && "inode" in open ? open.inode : []));
  }
}
