// The files of one node, which exist only in memory. The engine never opens a file of the host.

import { GUEST_DIRECTORY, GUEST_FILES } from "./environment.mjs";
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
 * A tree of files, addressed by normalized absolute paths. Creating a file also creates its missing
 * parent directories, because a node may log to a directory that only its author's machine has.
 */
export class FileSystem {
  /** @type {Map<string, Inode>} */
  #inodes = new Map();
  #createdCount = 0;
  #refusals;

  /** @param {Refusals} refusals learns of each file that the node looks for in vain */
  constructor(refusals) {
    this.#refusals = refusals;
    this.create(GUEST_DIRECTORY, true);
    GUEST_FILES.forEach((text, path) => this.create(path, false).write(Buffer.from(text), 0));
    this.create("/dev", true);
    this.#inodes.set("/dev/null", new NullDevice(++this.#createdCount, false));
    this.#inodes.set("/dev/random", new RandomDevice(++this.#createdCount, false));
    this.#inodes.set("/dev/urandom", new RandomDevice(++this.#createdCount, false));
  }

  /** @param {string} path */
  has(path) {
    return this.#inodes.has(path);
  }

  /** @param {string} path */
  get(path) {
    const inode = this.#inodes.get(path);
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
    failUnless(!this.has(path), Errno.EXIST);
    this.#createParentOf(path);
    const inode = new Inode(++this.#createdCount, isDirectory);
    this.#link(path, inode);
    return inode;
  }

  /**
   * Returns the names in a directory, in the order of their creation.
   *
   * @param {string} path
   */
  list(path) {
    return [...this.#inodes.keys()]
      .filter((each) => each !== path && parentOf(each) === path)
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
    this.#createParentOf(to);
    for (const [path, inode] of [...this.#inodes]) {
      if (path === from || path.startsWith(from + "/")) {
        this.#inodes.delete(path);
        this.#link(to + path.slice(from.length), inode);
      }
    }
  }

  /** @type {(path: string, inode: Inode) => void} */
  #link(path, inode) {
    this.#inodes.set(path, inode);
    this.#refusals.withdrawFile(path);
  }

  /** @param {string} path */
  #createParentOf(path) {
    if (path !== "/") {
      const parent = this.#inodes.get(parentOf(path)) ?? this.create(parentOf(path), true);
      failUnless(parent.isDirectory, Errno.NOTDIR);
    }
  }

  /** Returns the files and directories that have a path. */
  inodes() {
    return this.#inodes.values();
  }
}

/** @param {string} path */
function parentOf(path) {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}
