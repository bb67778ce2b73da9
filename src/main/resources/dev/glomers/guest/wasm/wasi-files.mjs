// The WASI calls for a guest's three standard streams and for its files.

import { posix } from "node:path";
import { Errno, failUnless } from "./errno.mjs";
import { ownFunctionIn } from "./stack-trace.mjs";
import { NO_TIMEOUT, Outcome } from "./wire.mjs";

/** @import { ByteQueue } from "./byte-queue.mjs" */
/** @import { FileSystem, Inode } from "./files.mjs" */
/** @import { Guest } from "./guest.mjs" */
/** @import { GuestMemory } from "./memory.mjs" */

/**
 * @typedef {{ stream: ByteQueue, flags: number }} OpenStream
 * @typedef {{ inode: Inode, path: string, position: number, flags: number }} OpenFile
 */

/** The descriptor of the root directory, which is open when the guest starts. */
const ROOT_FD = 3;

const MAX_TOTAL_FILE_BYTES = 256 << 20;

const FileType = { UNKNOWN: 0, DIRECTORY: 3, REGULAR_FILE: 4 };
const OpenFlag = { CREATE: 1, DIRECTORY: 2, EXCLUSIVE: 4, TRUNCATE: 8 };
const DescriptorFlag = { APPEND: 1, NON_BLOCKING: 4 };
const ALL_RIGHTS = (1 << 30) - 1;
const FILESTAT_BYTES = 64;
const DIRENT_BYTES = 24;

/** Each method in snake case is the WASI call of the same name. Results go to "Out" addresses. */
export class FileCalls {
  #guest;
  #memory;
  #files;

  /** @type {(OpenStream | OpenFile | undefined)[]} */
  #descriptors;

  /** @type {Map<string, ByteQueue>} */
  #streamsByPath;

  /**
   * @param {Guest} guest
   * @param {GuestMemory} memory
   * @param {FileSystem} files
   */
  constructor(guest, memory, files) {
    this.#guest = guest;
    this.#memory = memory;
    this.#files = files;
    this.#streamsByPath = new Map([
      ["/dev/stdin", guest.stdin],
      ["/dev/stdout", guest.stdout],
      ["/dev/stderr", guest.stderr],
    ]);
    this.#descriptors = [
      ...[...this.#streamsByPath.values()].map((stream) => ({ stream, flags: 0 })),
      { inode: files.get("/"), path: "/", position: 0, flags: 0 },
    ];
  }

  /**
   * Returns whether a descriptor refers to stdin, which a guest can open again as /dev/stdin.
   *
   * @param {number} fd
   */
  isStdin(fd) {
    const open = this.#descriptors[fd];
    return open !== undefined && "stream" in open && open.stream === this.#guest.stdin;
  }

  /**
   * @type {(fd: number, iovecs: number, count: number, sizeOut: number) =>
   *     number | Promise<number>}
   */
  fd_read(fd, iovecs, count, sizeOut) {
    const open = this.#descriptor(fd);
    if ("inode" in open) {
      open.position += this.#readFile(open.inode, open.position, iovecs, count, sizeOut);
      return Errno.SUCCESS;
    }
    failUnless(open.stream === this.#guest.stdin, Errno.BADF);
    this.#guest.observer?.onReadOfStdin();
    if (open.stream.length === 0) {
      const reason = { outcome: Outcome.BLOCKS_ON_STDIN, value: NO_TIMEOUT };
      return open.flags & DescriptorFlag.NON_BLOCKING
        ? Errno.AGAIN
        : this.#guest.wait(reason, () => this.fd_read(fd, iovecs, count, sizeOut));
    }
    let size = 0;
    for (const buffer of this.#memory.buffers(iovecs, count)) {
      const input = open.stream.take(buffer.length);
      buffer.set(input);
      size += input.length;
    }
    this.#memory.setU32(sizeOut, size);
    return Errno.SUCCESS;
  }

  /** @type {(fd: number, iovecs: number, count: number, sizeOut: number) => void} */
  fd_write(fd, iovecs, count, sizeOut) {
    if (fd < 0 && count === 0) {
      // This is no write, but a report from code that GoStubs.java has generated.
      this.#guest.refusals.addGoCall(fd, iovecs, this.#memory);
      this.#guest.observer?.onCall(fd, iovecs);
      return;
    }
    const open = this.#descriptor(fd);
    if ("inode" in open) {
      const start = open.flags & DescriptorFlag.APPEND ? open.inode.size : open.position;
      open.position = start + this.#writeFile(open.inode, start, iovecs, count, sizeOut);
      return;
    }
    failUnless(open.stream !== this.#guest.stdin, Errno.BADF);
    let size = 0;
    for (const buffer of this.#memory.buffers(iovecs, count)) {
      this.#guest.append(open.stream, buffer);
      if (open.stream === this.#guest.stdout) {
        this.#guest.observer?.onWriteToStdout(buffer);
      }
      size += buffer.length;
    }
    this.#memory.setU32(sizeOut, size);
  }

  /** @type {(fd: number, iovecs: number, count: number, offset: bigint, out: number) => void} */
  fd_pread(fd, iovecs, count, offset, out) {
    this.#readFile(this.#openFile(fd).inode, Number(offset), iovecs, count, out);
  }

  /** @type {(fd: number, iovecs: number, count: number, offset: bigint, out: number) => void} */
  fd_pwrite(fd, iovecs, count, offset, out) {
    this.#writeFile(this.#openFile(fd).inode, Number(offset), iovecs, count, out);
  }

  /** @type {(fd: number, offset: bigint, whence: number, positionOut: number) => void} */
  fd_seek(fd, offset, whence, positionOut) {
    const file = this.#openFile(fd);
    const position = [0, file.position, file.inode.size][whence] + Number(offset);
    failUnless(position >= 0, Errno.INVAL);
    file.position = position;
    this.#memory.setU64(positionOut, position);
  }

  /** @type {(fd: number, positionOut: number) => void} */
  fd_tell(fd, positionOut) {
    this.#memory.setU64(positionOut, this.#openFile(fd).position);
  }

  /** @type {(fd: number) => void} */
  fd_close(fd) {
    this.#descriptor(fd);
    this.#descriptors[fd] = undefined;
  }

  /** A write survives a kill even without a sync, as it does when a real process is killed. */
  fd_sync() {}

  fd_datasync() {}

  /** @type {(fd: number, statOut: number) => void} */
  fd_fdstat_get(fd, statOut) {
    const open = this.#descriptor(fd);
    this.#memory.view.setUint8(statOut, fileTypeOf("inode" in open ? open.inode : undefined));
    this.#memory.view.setUint16(statOut + 2, open.flags, true);
    this.#memory.setU64(statOut + 8, ALL_RIGHTS);
    this.#memory.setU64(statOut + 16, ALL_RIGHTS);
  }

  /** @type {(fd: number, flags: number) => void} */
  fd_fdstat_set_flags(fd, flags) {
    this.#descriptor(fd).flags = flags;
  }

  /** @type {(fd: number, statOut: number) => void} */
  fd_filestat_get(fd, statOut) {
    const open = this.#descriptor(fd);
    this.#writeFilestat("inode" in open ? open.inode : undefined, statOut);
  }

  /** @type {(fd: number, size: bigint) => void} */
  fd_filestat_set_size(fd, size) {
    const { inode } = this.#openFile(fd);
    failUnless(size >= 0n, Errno.INVAL);
    this.#requireSpace(inode, Number(size));
    inode.resize(Number(size));
    this.#touch(inode);
  }

  /** @type {(fd: number, statOut: number) => number} */
  fd_prestat_get(fd, statOut) {
    this.#memory.setU32(statOut, 0);
    this.#memory.setU32(statOut + 4, "/".length);
    return fd === ROOT_FD ? Errno.SUCCESS : Errno.BADF;
  }

  /** @type {(fd: number, nameOut: number) => void} */
  fd_prestat_dir_name(_fd, nameOut) {
    this.#memory.view.setUint8(nameOut, "/".charCodeAt(0));
  }

  /** @type {(fd: number, out: number, length: number, cookie: bigint, sizeOut: number) => void} */
  fd_readdir(fd, out, length, cookie, sizeOut) {
    const { path } = this.#openFile(fd);
    const entries = this.#files.list(path).map((name, index) => {
      const inode = this.#files.get(posix.join(path, name));
      const entry = Buffer.concat([Buffer.alloc(DIRENT_BYTES), Buffer.from(name)]);
      entry.writeBigUInt64LE(BigInt(index + 1), 0);
      entry.writeBigUInt64LE(BigInt(inode.number), 8);
      entry.writeUInt32LE(entry.length - DIRENT_BYTES, 16);
      entry.writeUInt8(fileTypeOf(inode), 20);
      return entry;
    });
    const page = Buffer.concat(entries.slice(Number(cookie))).subarray(0, length);
    this.#memory.bytes(out, length).set(page);
    this.#memory.setU32(sizeOut, page.length);
  }

  /**
   * @type {(fd: number, lookupFlags: number, name: number, length: number, openFlags: number,
   *     rights: bigint, inheritedRights: bigint, flags: number, fdOut: number) => void}
   */
  path_open(fd, _lookupFlags, name, length, openFlags, _rights, _inheritedRights, flags, fdOut) {
    const path = this.#resolve(fd, name, length);
    const stream = this.#streamsByPath.get(path);
    const open = stream
      ? { stream, flags }
      : { inode: this.#findOrCreate(path, openFlags), path, position: 0, flags };
    const freeFd = this.#descriptors.indexOf(undefined, ROOT_FD + 1);
    const newFd = freeFd < 0 ? this.#descriptors.length : freeFd;
    this.#descriptors[newFd] = open;
    this.#memory.setU32(fdOut, newFd);
  }

  /** @type {(fd: number, flags: number, name: number, length: number, statOut: number) => void} */
  path_filestat_get(fd, _flags, name, length, statOut) {
    this.#writeFilestat(this.#files.get(this.#resolve(fd, name, length)), statOut);
  }

  /** @type {(fd: number, name: number, length: number) => void} */
  path_create_directory(fd, name, length) {
    this.#touch(this.#files.create(this.#resolve(fd, name, length), true));
  }

  /** @type {(fd: number, name: number, length: number) => number} */
  path_readlink(fd, name, length) {
    this.#files.get(this.#resolve(fd, name, length));
    return Errno.INVAL; // The file exists, and no file is a symbolic link.
  }

  /** @type {(fd: number, name: number, length: number) => void} */
  path_remove_directory(fd, name, length) {
    this.#files.remove(this.#resolve(fd, name, length), true);
  }

  /** @type {(fd: number, name: number, length: number) => void} */
  path_unlink_file(fd, name, length) {
    this.#files.remove(this.#resolve(fd, name, length), false);
  }

  /**
   * @type {(fd: number, name: number, length: number, newFd: number, newName: number,
   *     newLength: number) => void}
   */
  path_rename(fd, name, length, newFd, newName, newLength) {
    this.#files.rename(this.#resolve(fd, name, length), this.#resolve(newFd, newName, newLength));
  }

  /** @param {number} fd */
  #descriptor(fd) {
    const open = this.#descriptors[fd];
    failUnless(open !== undefined, Errno.BADF);
    return open;
  }

  /** @param {number} fd */
  #openFile(fd) {
    const open = this.#descriptor(fd);
    failUnless("inode" in open, Errno.SPIPE);
    return open;
  }

  /** @type {(directoryFd: number, name: number, length: number) => string} */
  #resolve(directoryFd, name, length) {
    return posix.resolve(this.#openFile(directoryFd).path, this.#memory.text(name, length));
  }

  /** @type {(path: string, openFlags: number) => Inode} */
  #findOrCreate(path, openFlags) {
    const isNew = !this.#files.has(path) || (openFlags & OpenFlag.EXCLUSIVE) !== 0;
    const creates = isNew && (openFlags & OpenFlag.CREATE) !== 0;
    const inode = creates ? this.#files.create(path, false) : this.#files.get(path);
    failUnless(inode.isDirectory || (openFlags & OpenFlag.DIRECTORY) === 0, Errno.NOTDIR);
    if (creates || openFlags & OpenFlag.TRUNCATE) {
      inode.resize(0);
      this.#touch(inode);
    }
    return inode;
  }

  /** @type {(inode: Inode, start: number, iovecs: number, count: number, out: number) => number} */
  #readFile(inode, start, iovecs, count, sizeOut) {
    failUnless(!inode.isDirectory, Errno.ISDIR);
    let size = 0;
    for (const buffer of this.#memory.buffers(iovecs, count)) {
      size += inode.read(buffer, start + size, this.#guest);
    }
    this.#memory.setU32(sizeOut, size);
    return size;
  }

  /** @type {(inode: Inode, start: number, iovecs: number, count: number, out: number) => number} */
  #writeFile(inode, start, iovecs, count, sizeOut) {
    failUnless(!inode.isDirectory, Errno.ISDIR);
    const bytes = Buffer.concat(this.#memory.buffers(iovecs, count));
    this.#requireSpace(inode, start + bytes.length);
    inode.write(bytes, start);
    this.#touch(inode);
    this.#memory.setU32(sizeOut, bytes.length);
    return bytes.length;
  }

  /** @param {Inode} inode */
  #touch(inode) {
    inode.modifiedNanos = this.#guest.wallClockNanos;
  }

  /**
   * Terminates the guest if a file may not grow to a size. An error code could make a correct node
   * fail its test.
   *
   * @type {(inode: Inode, size: number) => void}
   */
  #requireSpace(inode, size) {
    const growth = size - inode.size;
    if (growth > 0 && this.#totalSize() + growth > MAX_TOTAL_FILE_BYTES) {
      this.#guest.end({ outcome: Outcome.TOO_MUCH_DATA, detail: ownFunctionIn(new Error()) });
    }
  }

  /** Returns the size of all files together. An unlinked file exists for as long as it is open. */
  #totalSize() {
    const opened = this.#descriptors.flatMap((open) => (open && "inode" in open ? open.inode : []));
    const inodes = new Set([...this.#files.inodes(), ...opened]);
    return [...inodes].reduce((sum, inode) => sum + inode.size, 0);
  }

  /** @type {(inode: Inode | undefined, statOut: number) => void} */
  #writeFilestat(inode, statOut) {
    this.#memory.bytes(statOut, FILESTAT_BYTES).fill(0);
    this.#memory.setU64(statOut + 8, inode?.number ?? 0);
    this.#memory.view.setUint8(statOut + 16, fileTypeOf(inode));
    this.#memory.setU64(statOut + 24, 1);
    this.#memory.setU64(statOut + 32, inode?.size ?? 0);
    // The times of the last access, modification and change of status
    for (const offset of [40, 48, 56]) {
      this.#memory.setU64(statOut + offset, inode?.modifiedNanos ?? 0);
    }
  }
}

/** @param {Inode | undefined} inode undefined for a stream */
function fileTypeOf(inode) {
  if (inode === undefined) {
    return FileType.UNKNOWN;
  }
  return inode.isDirectory ? FileType.DIRECTORY : FileType.REGULAR_FILE;
}
