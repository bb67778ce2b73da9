// The files of one node, which exist only in memory. The engine never opens a file of the host.

import { posix } from "node:path";
import { DATA_DIRECTORY, GUEST_DIRECTORY, GUEST_FILES } from "./environment.mjs";
import { Errno, failUnless } from "./errno.mjs";

/** @import { Guest } from "./guest.mjs" */
/** @import { Refusals } from "./refusals.mjs" */

/** A regular file or a directory. */
export class Inode {
  size = 0;

  /** The time of the last modification, on the wall clock. */
  modifiedNanos = 0n;

  /** The contents, followed by zeros. */
  #bytes = new Uint8Array(0);

  /**
   * @param {number} number
   * @param {boolean} isDirectory
   */
  constructor(number, isDirectory) {
    this.number = number;
    this.isDirectory = isDirectory;
  }

  /**
   * Fills a buffer as far as the file reaches, and returns the number of bytes read.
   *
   * @type {(buffer: Uint8Array, position: number, reader: Guest) => number}
   */
  read(buffer, position) {
    const available = this.#bytes.subarray(position, Math.min(this.size, position + buffer.length));
    buffer.set(available);
    return available.length;
  }

  /**
   * @param {Uint8Array} bytes
   * @param {number} position
   */
  write(bytes, position) {
    this.resize(Math.max(this.size, position + bytes.length));
    this.#bytes.set(bytes, position);
  }

  /** @param {number} size */
  resize(size) {
    if (size > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(size, 2 * this.#bytes.length));
      larger.set(this.#bytes);
      this.#bytes = larger;
    } else if (size < this.#bytes.length / 4) {
      // The limit on files counts their sizes, so a truncated file must give its memory back.
      this.#bytes = this.#bytes.slice(0, size);
    }
    this.#bytes.fill(0, size, this.size);
    this.size = size;
  }
}

/** The file /dev/null, which is always empty. */
class NullDevice extends Inode {
  write() {}
}

/** The file /dev/urandom, which yields the seeded random numbers of the guest that reads it. */
class RandomDevice extends NullDevice {
  /** @type {Inode["read"]} */
  read(buffer, _position, reader) {
    buffer.set(reader.randomBytes(buffer.length));
    return buffer.length;
  }
}

/**
 * A tree of files, addressed by normalized absolute paths. A directory of the host enters the tree
 * when the node first names it, but without the host's files.
 */
export class FileSystem {
  /** @type {Map<string, Inode>} */
  #inodes = new Map();
  #createdCount = 0;
  #refusals;

  /** @param {Refusals} refusals learns of each file that the node misses, creates or removes */
  constructor(refusals) {
    this.#refusals = refusals;
    ["/", GUEST_DIRECTORY, "/etc"].forEach((path) => this.#add(path, Inode, true));
    GUEST_FILES.forEach((text, path) => this.#add(path, Inode, false).write(Buffer.from(text), 0));
    this.#add("/dev", Inode, true);
    this.#add("/dev/null", NullDevice, false);
    this.#add("/dev/random", RandomDevice, false);
    this.#add("/dev/urandom", RandomDevice, false);
    this.#add(DATA_DIRECTORY, Inode, true);
  }

  /** @param {string} path */
  has(path) {
    return this.#inodes.has(path);
  }

  /** @param {string} path */
  get(path) {
    const inode = this.#find(path);
    if (inode === undefined) {
      this.#refusals.addMissingFile(path);
    }
    failUnless(inode !== undefined, Errno.NOENT);
    return inode;
  }

  /**
   * @param {string} path
   * @param {boolean} isDirectory
   * @returns {Inode}
   */
  create(path, isDirectory) {
    failUnless(this.#find(path) === undefined, Errno.EXIST);
    this.#prepareCreation(path, isDirectory);
    return this.#add(path, Inode, isDirectory);
  }

  /**
   * Adds an empty file in place of the host's file, if there is one. This suits a call that needs
   * the file to exist but does not read it, as when a node appends to the log of an earlier run.
   *
   * @param {string} path
   */
  takeOver(path) {
    if (this.#find(path) === undefined && this.#refusals.findOnHost(path) !== undefined) {
      this.create(path, false);
    }
  }

  /**
   * Returns the names in a directory, in the order of their creation.
   *
   * @param {string} path
   */
  list(path) {
    return [...this.#inodes.keys()]
      .filter((each) => each !== path && posix.dirname(each) === path)
      .map((child) => child.slice(child.lastIndexOf("/") + 1));
  }

  /**
   * @param {string} path
   * @param {boolean} isDirectory whether the caller expects a directory
   */
  remove(path, isDirectory) {
    const isExpectedKind = this.get(path).isDirectory === isDirectory;
    failUnless(isExpectedKind, isDirectory ? Errno.NOTDIR : Errno.ISDIR);
    failUnless(this.list(path).length === 0, Errno.NOTEMPTY);
    this.#refusals.removedPaths.add(path);
    this.#inodes.delete(path);
  }

  /**
   * @param {string} from
   * @param {string} to
   */
  rename(from, to) {
    const { isDirectory } = this.get(from);
    failUnless(!to.startsWith(from + "/"), Errno.INVAL);
    if (from !== to && this.has(to)) {
      this.remove(to, isDirectory);
    }
    this.#prepareCreation(to, isDirectory);
    this.#refusals.removedPaths.add(from);
    for (const [path, inode] of [...this.#inodes]) {
      if (path === from || path.startsWith(from + "/")) {
        this.#inodes.delete(path);
        this.#inodes.set(to + path.slice(from.length), inode);
      }
    }
  }

  /** @type {(path: string, Kind: typeof Inode, isDirectory: boolean) => Inode} */
  #add(path, Kind, isDirectory) {
    const inode = new Kind(++this.#createdCount, isDirectory);
    this.#inodes.set(path, inode);
    return inode;
  }

  /** @type {(path: string) => Inode | undefined} */
  #find(path) {
    if (!this.has(path) && this.#refusals.isDirectoryOnHost(path)) {
      this.#find(posix.dirname(path));
      this.#add(path, Inode, true);
    }
    return this.#inodes.get(path);
  }

  /** @type {(path: string, isDirectory: boolean) => void} */
  #prepareCreation(path, isDirectory) {
    const parent = this.#find(posix.dirname(path));
    if (parent === undefined) {
      // A node that overlooks this error may fail much later, when it writes to the file.
      this.#refusals.doubts.add(path, `could not create ${path}`);
    }
    failUnless(parent !== undefined, Errno.NOENT);
    failUnless(parent.isDirectory, Errno.NOTDIR);
    this.#refusals.addCreatedFile(path, isDirectory);
  }

  /** Returns the files and directories that have a path. */
  inodes() {
    return this.#inodes.values();
  }
}
