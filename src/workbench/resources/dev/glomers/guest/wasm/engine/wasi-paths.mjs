// The WASI calls that take the path of a file.

import { posix } from "node:path";
import { Errno, failUnless } from "./errno.mjs";
import { WasiCalls } from "./wasi-calls.mjs";
import { DescriptorFlag, writeFilestat } from "./wasi-files.mjs";

/** @import { Inode } from "./files.mjs" */

const OpenFlag = { CREATE: 1, DIRECTORY: 2, EXCLUSIVE: 4, TRUNCATE: 8 };

/** The rights to read a file and to list a directory. */
const RIGHTS_TO_READ = (1n << 1n) | (1n << 14n);

export class PathCalls extends WasiCalls {
  /**
   * @type {(fd: number, lookupFlags: number, name: number, length: number, openFlags: number,
   *     rights: bigint, inheritedRights: bigint, flags: number, fdOut: number) => void}
   */
  path_open(fd, _lookupFlags, name, length, openFlags, rights, _inheritedRights, flags, fdOut) {
    const path = this.#resolve(fd, name, length);
    // Many programs open their log for reading too, but they truncate it or append to it.
    const isLog = openFlags & OpenFlag.TRUNCATE || flags & DescriptorFlag.APPEND;
    if (rights & RIGHTS_TO_READ && !isLog) {
      this.guest.refusals.addRead(path);
    }
    if (openFlags & OpenFlag.CREATE) {
      this.guest.refusals.doubts.addFile(path);
    }
    const stream = this.#standardStreamAt(path);
    if (!stream && (!(rights & RIGHTS_TO_READ) || openFlags & OpenFlag.EXCLUSIVE)) {
      this.files.takeOver(path);
    }
    const open = stream
      ? { stream, flags }
      : { inode: this.#findOrCreate(path, openFlags), path, position: 0, flags };
    this.memory.setU32(fdOut, this.descriptors.add(open));
  }

  /** @type {(fd: number, flags: number, name: number, length: number, statOut: number) => void} */
  path_filestat_get(fd, _flags, name, length, statOut) {
    writeFilestat(this.memory, this.files.get(this.#resolve(fd, name, length)), statOut);
  }

  /** @type {(fd: number, name: number, length: number) => void} */
  path_create_directory(fd, name, length) {
    const path = this.#resolve(fd, name, length);
    this.files.create(path, true).modifiedNanos = this.guest.wallClockNanos;
    this.guest.refusals.doubts.addDirectory(path, this.guest.refusals.missedPaths.has(path));
  }

  /** @type {(fd: number, name: number, length: number) => number} */
  path_readlink(fd, name, length) {
    const path = this.#resolve(fd, name, length);
    if (path.startsWith("/proc/")) {
      this.guest.refusals.addMissingFile(path); // A link such as /proc/self names the process.
    }
    this.files.get(path);
    return Errno.INVAL; // The file exists, and no file is a symbolic link.
  }

  /** @type {(fd: number, name: number, length: number) => void} */
  path_remove_directory(fd, name, length) {
    this.files.remove(this.#resolve(fd, name, length), true);
  }

  /** @type {(fd: number, name: number, length: number) => void} */
  path_unlink_file(fd, name, length) {
    const path = this.#resolve(fd, name, length);
    this.files.takeOver(path);
    this.files.remove(path, false);
  }

  /**
   * @type {(fd: number, name: number, length: number, newFd: number, newName: number,
   *     newLength: number) => void}
   */
  path_rename(fd, name, length, newFd, newName, newLength) {
    this.files.rename(this.#resolve(fd, name, length), this.#resolve(newFd, newName, newLength));
  }

  /** @param {string} path */
  #standardStreamAt(path) {
    const { stdin, stdout, stderr } = this.guest;
    return { "/dev/stdin": stdin, "/dev/stdout": stdout, "/dev/stderr": stderr }[path];
  }

  /** @type {(directoryFd: number, name: number, length: number) => string} */
  #resolve(directoryFd, name, length) {
    const directory = this.descriptors.getFile(directoryFd);
    return posix.resolve(directory.path, this.memory.text(name, length));
  }

  /** @type {(path: string, openFlags: number) => Inode} */
  #findOrCreate(path, openFlags) {
    const isNew = !this.files.has(path) || (openFlags & OpenFlag.EXCLUSIVE) !== 0;
    const creates = isNew && (openFlags & OpenFlag.CREATE) !== 0;
    const inode = creates ? this.files.create(path, false) : this.files.get(path);
    failUnless(inode.isDirectory || (openFlags & OpenFlag.DIRECTORY) === 0, Errno.NOTDIR);
    failUnless(!inode.isDirectory || (openFlags & OpenFlag.CREATE) === 0, Errno.ISDIR);
    if (creates && openFlags & OpenFlag.EXCLUSIVE) {
      this.guest.refusals.doubts.addClaim(path);
    }
    if (creates || openFlags & OpenFlag.TRUNCATE) {
      inode.resize(0);
      inode.modifiedNanos = this.guest.wallClockNanos;
    }
    return inode;
  }
}
