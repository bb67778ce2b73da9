// The WASI calls that take the descriptor of an open stream or file.

import { posix } from "node:path";
import { ROOT_FD } from "./descriptors.mjs";
import { Errno, failUnless } from "./errno.mjs";
import { ownFunctionIn } from "./stack-trace.mjs";
import { WasiCalls } from "./wasi-calls.mjs";
import { NO_TIMEOUT, Outcome } from "./wire.mjs";

/** @import { Inode } from "./files.mjs" */
/** @import { GuestMemory } from "./memory.mjs" */

const MAX_TOTAL_FILE_BYTES = 256 << 20;

const FileType = { UNKNOWN: 0, DIRECTORY: 3, REGULAR_FILE: 4 };
export const DescriptorFlag = { APPEND: 1, NON_BLOCKING: 4 };
const ALL_RIGHTS = (1 << 30) - 1;
const FILESTAT_BYTES = 64;
const DIRENT_BYTES = 24;

export class FileCalls extends WasiCalls {
  /**
   * @type {(fd: number, iovecs: number, count: number, sizeOut: number) =>
   *     number | Promise<number>}
   */
  fd_read(fd, iovecs, count, sizeOut) {
    const open = this.descriptors.get(fd);
    if ("inode" in open) {
      open.position += this.#readFile(open.inode, open.position, iovecs, count, sizeOut);
      return Errno.SUCCESS;
    }
    failUnless(open.stream === this.guest.stdin, Errno.BADF);
    this.guest.refusals.doubts.isExitOwnFault = true;
    this.guest.hooks.onReadOfStdin?.();
    if (open.stream.length === 0) {
      const reason = { outcome: Outcome.BLOCKS_ON_STDIN, value: NO_TIMEOUT };
      return open.flags & DescriptorFlag.NON_BLOCKING
        ? Errno.AGAIN
        : this.guest.wait(reason, () => this.fd_read(fd, iovecs, count, sizeOut));
    }
    let size = 0;
    for (const buffer of this.memory.buffers(iovecs, count)) {
      const input = open.stream.take(buffer.length);
      buffer.set(input);
      size += input.length;
    }
    this.memory.setU32(sizeOut, size);
    return Errno.SUCCESS;
  }

  /** @type {(fd: number, iovecs: number, count: number, sizeOut: number) => void} */
  fd_write(fd, iovecs, count, sizeOut) {
    if (fd < 0 && count === 0) {
      // This is no write, but a report from code that an edit has added to the module.
      this.guest.hooks.onReport?.(fd, iovecs);
      return;
    }
    const open = this.descriptors.get(fd);
    if ("inode" in open) {
      const start = open.flags & DescriptorFlag.APPEND ? open.inode.size : open.position;
      open.position = start + this.#writeFile(open.inode, start, iovecs, count, sizeOut);
      return;
    }
    failUnless(open.stream !== this.guest.stdin, Errno.BADF);
    let size = 0;
    for (const buffer of this.memory.buffers(iovecs, count)) {
      this.guest.append(open.stream, buffer);
      if (open.stream === this.guest.stdout) {
        this.guest.hooks.onWriteToStdout?.(buffer);
      }
      size += buffer.length;
    }
    this.memory.setU32(sizeOut, size);
  }

  /** @type {(fd: number, iovecs: number, count: number, offset: bigint, out: number) => void} */
  fd_pread(fd, iovecs, count, offset, out) {
    this.#readFile(this.descriptors.getFile(fd).inode, Number(offset), iovecs, count, out);
  }

  /** @type {(fd: number, iovecs: number, count: number, offset: bigint, out: number) => void} */
  fd_pwrite(fd, iovecs, count, offset, out) {
    this.#writeFile(this.descriptors.getFile(fd).inode, Number(offset), iovecs, count, out);
  }

  /** @type {(fd: number, offset: bigint, whence: number, positionOut: number) => void} */
  fd_seek(fd, offset, whence, positionOut) {
    const file = this.descriptors.getFile(fd);
    const position = [0, file.position, file.inode.size][whence] + Number(offset);
    failUnless(position >= 0, Errno.INVAL);
    file.position = position;
    this.memory.setU64(positionOut, position);
  }

  /** @type {(fd: number, positionOut: number) => void} */
  fd_tell(fd, positionOut) {
    this.memory.setU64(positionOut, this.descriptors.getFile(fd).position);
  }

  /** @type {(fd: number) => void} */
  fd_close(fd) {
    this.descriptors.close(fd);
  }

  /** A write survives a kill even without a sync, as it does when a real process is killed. */
  fd_sync() {}

  fd_datasync() {}

  /** @type {(fd: number, statOut: number) => void} */
  fd_fdstat_get(fd, statOut) {
    const open = this.descriptors.get(fd);
    this.memory.view.setUint8(statOut, fileTypeOf("inode" in open ? open.inode : undefined));
    this.memory.view.setUint16(statOut + 2, open.flags, true);
    this.memory.setU64(statOut + 8, ALL_RIGHTS);
    this.memory.setU64(statOut + 16, ALL_RIGHTS);
  }

  /** @type {(fd: number, flags: number) => void} */
  fd_fdstat_set_flags(fd, flags) {
    this.descriptors.get(fd).flags = flags;
  }

  /** @type {(fd: number, statOut: number) => void} */
  fd_filestat_get(fd, statOut) {
    const open = this.descriptors.get(fd);
    writeFilestat(this.memory, "inode" in open ? open.inode : undefined, statOut);
  }

  /** @type {(fd: number, size: bigint) => void} */
  fd_filestat_set_size(fd, size) {
    const { inode } = this.descriptors.getFile(fd);
    failUnless(size >= 0n, Errno.INVAL);
    this.#requireSpace(inode, Number(size));
    inode.resize(Number(size));
    inode.modifiedNanos = this.guest.wallClockNanos;
  }

  /** @type {(fd: number, statOut: number) => number} */
  fd_prestat_get(fd, statOut) {
    this.memory.setU32(statOut, 0);
    this.memory.setU32(statOut + 4, "/".length);
    return fd === ROOT_FD ? Errno.SUCCESS : Errno.BADF;
  }

  /** @type {(fd: number, nameOut: number) => void} */
  fd_prestat_dir_name(_fd, nameOut) {
    this.memory.view.setUint8(nameOut, "/".charCodeAt(0));
  }

  /** @type {(fd: number, out: number, length: number, cookie: bigint, sizeOut: number) => void} */
  fd_readdir(fd, out, length, cookie, sizeOut) {
    const { path } = this.descriptors.getFile(fd);
    const entries = this.files.list(path).map((name, index) => {
      const inode = this.files.get(posix.join(path, name));
      const entry = Buffer.concat([Buffer.alloc(DIRENT_BYTES), Buffer.from(name)]);
      entry.writeBigUInt64LE(BigInt(index + 1), 0);
      entry.writeBigUInt64LE(BigInt(inode.number), 8);
      entry.writeUInt32LE(entry.length - DIRENT_BYTES, 16);
      entry.writeUInt8(fileTypeOf(inode), 20);
      return entry;
    });
    if (entries.length === 0) {
      this.guest.refusals.addEmptyListing(path);
    }
    const page = Buffer.concat(entries.slice(Number(cookie))).subarray(0, length);
    this.memory.bytes(out, length).set(page);
    this.memory.setU32(sizeOut, page.length);
  }

  /** @type {(inode: Inode, start: number, iovecs: number, count: number, out: number) => number} */
  #readFile(inode, start, iovecs, count, sizeOut) {
    failUnless(!inode.isDirectory, Errno.ISDIR);
    let size = 0;
    for (const buffer of this.memory.buffers(iovecs, count)) {
      size += inode.read(buffer, start + size, this.guest);
    }
    this.memory.setU32(sizeOut, size);
    return size;
  }

  /** @type {(inode: Inode, start: number, iovecs: number, count: number, out: number) => number} */
  #writeFile(inode, start, iovecs, count, sizeOut) {
    failUnless(!inode.isDirectory, Errno.ISDIR);
    const bytes = Buffer.concat(this.memory.buffers(iovecs, count));
    this.#requireSpace(inode, start + bytes.length);
    inode.write(bytes, start);
    inode.modifiedNanos = this.guest.wallClockNanos;
    this.memory.setU32(sizeOut, bytes.length);
    return bytes.length;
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
      this.guest.end({ outcome: Outcome.TOO_MUCH_DATA, detail: ownFunctionIn(new Error()) });
    }
  }

  /** Returns the size of all files together. An unlinked file exists for as long as it is open. */
  #totalSize() {
    const inodes = new Set([...this.files.inodes(), ...this.descriptors.openInodes()]);
    return [...inodes].reduce((sum, inode) => sum + inode.size, 0);
  }
}

/**
 * Writes the structure `filestat`.
 *
 * @param {GuestMemory} memory
 * @param {Inode | undefined} inode undefined for a stream
 * @param {number} statOut
 */
export function writeFilestat(memory, inode, statOut) {
  memory.bytes(statOut, FILESTAT_BYTES).fill(0);
  memory.setU64(statOut + 8, inode?.number ?? 0);
  memory.view.setUint8(statOut + 16, fileTypeOf(inode));
  memory.setU64(statOut + 24, 1); // The number of links
  memory.setU64(statOut + 32, inode?.size ?? 0);
  // The times of the last access, modification and change of status
  for (const offset of [40, 48, 56]) {
    memory.setU64(statOut + offset, inode?.modifiedNanos ?? 0);
  }
}

/** @param {Inode | undefined} inode undefined for a stream */
function fileTypeOf(inode) {
  if (inode === undefined) {
    return FileType.UNKNOWN;
  }
  return inode.isDirectory ? FileType.DIRECTORY : FileType.REGULAR_FILE;
}
