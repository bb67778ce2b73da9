// Records the requests that a native process might see answered differently. A run in which a node
// has made such a request has no verdict, whether it has passed or failed.

import { accessSync, constants, existsSync, statSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname } from "node:path";
import { Doubts } from "./doubts.mjs";
import { DATA_DIRECTORY, GUEST_DIRECTORY, HOME_DIRECTORY } from "./environment.mjs";
import { GUEST_ENVIRONMENT, GUEST_FILES } from "./environment.mjs";

const IN_GUEST_DIRECTORY = new RegExp(`^${GUEST_DIRECTORY}(?=/)`);

/** The host's paths whose contents no node needs, or for which a guest has a substitute. */
const DISPENSABLE_PATHS = [GUEST_DIRECTORY, tmpdir(), "/dev", ...GUEST_FILES.keys()];

/**
 * The files that describe the machine. Libraries read them to label a log or an ID, and go on
 * without them. A guest that misses such a file is therefore refused nothing, and only has a doubt.
 * The kernel's random values are an exception, because a node's IDs may depend on them.
 */
const SYSTEM_FILE =
  /^\/(?:proc\/(?!.*random)|sys\/|etc\/(?:passwd|group|hostname|machine-id|os-release|localtime)$)/;

/** The system files whose contents may differ between the real nodes of a cluster. */
const PROCESS_FILE = /^\/proc\/(?:self|thread-self|\d+)(?!.*(?:cpuset|cgroup|mountinfo))/;

/**
 * Runtimes and logging libraries read these variables by themselves, to format a log or a stack
 * trace. Ordinary shells set them, so a guest that misses one is refused nothing.
 */
const INCIDENTAL_VARIABLE =
  /^(?:RUST_|LC_|TERM_|CLICOLOR|(?:GODEBUG|GOTRACEBACK|TZ|(?:NO|FORCE)_COLOR|COLOR(?:TERM|FGBG))$)/;

/** The refusals of one node during one run. Recording a refusal has no effect on the guest. */
export class Refusals {
  /**
   * Maps the subject of each refused request to its description, in the order of the requests.
   *
   * @type {Map<string, string>}
   */
  #descriptions = new Map();

  /** The lesser differences from a native process, which concern only a node that fails. */
  doubts = new Doubts();

  /**
   * The paths that the node has removed. A native process would not find the host's version either.
   *
   * @type {Set<string>}
   */
  removedPaths = new Set();

  /**
   * The paths that the node has looked up in vain.
   *
   * @type {Set<string>}
   */
  missedPaths = new Set();

  /** Returns the first refused request, in words that follow "tried to", or "" if there is none. */
  get first() {
    return this.#descriptions.values().next().value ?? "";
  }

  /** @param {string} request words that follow "tried to" */
  add(request) {
    this.#descriptions.set(request, request);
  }

  /**
   * Returns the file or directory that a native process would find in place of a path, if any.
   *
   * @param {string} path
   */
  findOnHost(path) {
    const candidates = isWithin(path, HOME_DIRECTORY)
      ? [homedir() + path.slice(HOME_DIRECTORY.length)]
      : [path, path.replace(IN_GUEST_DIRECTORY, tmpdir)];
    return this.removedPaths.has(path) ? undefined : candidates.find(existsSync);
  }

  /** @param {string} path */
  isDirectoryOnHost(path) {
    const hostPath = this.findOnHost(path);
    return hostPath !== undefined && existsSync(`${hostPath}/.`);
  }

  /**
   * Records the lookup of a file that the guest lacks. If the host lacks it too, the lookup is only
   * a doubt: a native process might have computed another path, such as that of its source.
   *
   * @param {string} path
   */
  addMissingFile(path) {
    const hostPath = this.findOnHost(path);
    this.missedPaths.add(path);
    if (PROCESS_FILE.test(path)) {
      this.doubts.aboutSharing.set(path, `could not read ${path}`);
    }
    if (hostPath !== undefined) {
      this.#addHiddenFile(path, hostPath);
    } else if (!this.removedPaths.has(path) && !isWithin(path, DATA_DIRECTORY)) {
      this.doubts.add(path, `could not find ${path}`, true);
    }
  }

  /**
   * Records that the node reads a file or lists a directory of which the host has its own version.
   * This counts even if the node creates the file, except among the host's temporary files.
   *
   * @param {string} path
   */
  addRead(path) {
    const hostPath = this.findOnHost(path);
    if (hostPath && !DISPENSABLE_PATHS.some((each) => isWithin(hostPath, each))) {
      this.#addHiddenFile(`read ${path}`, hostPath);
    }
  }

  /**
   * Records that a directory looks empty to the node, if the host has its own version of it.
   *
   * @param {string} path
   */
  addEmptyListing(path) {
    if (path !== GUEST_DIRECTORY && this.isDirectoryOnHost(path)) {
      this.addMissingFile(path);
    }
  }

  /** @type {(subject: string, hostPath: string) => void} */
  #addHiddenFile(subject, hostPath) {
    if (SYSTEM_FILE.test(hostPath)) {
      this.doubts.add(hostPath, `could not read ${hostPath}`);
    } else {
      this.#descriptions.set(subject, `use this machine's file ${hostPath}`);
    }
  }

  /**
   * Records the creation of a file, if a native process might fail to write that file. An earlier
   * lookup of the file or listing of its directory no longer counts: both are evidently the node's
   * own, and a native run has left their copies on the host.
   *
   * @param {string} path
   * @param {boolean} isDirectory
   */
  addCreatedFile(path, isDirectory) {
    this.#descriptions.delete(path);
    this.#descriptions.delete(dirname(path));
    this.doubts.remove(path);
    const existing = this.findOnHost(path);
    const written = existing ?? this.findOnHost(dirname(path));
    if (written && !isWritable(written, isDirectory || !existing)) {
      this.add(`write to this machine's ${written}`);
    }
  }

  /**
   * Records the lookup of an environment variable, if only a native process would find it.
   *
   * @param {string} name
   */
  addVariable(name) {
    const isHidden = Object.hasOwn(process.env, name) && !GUEST_ENVIRONMENT.has(name);
    if (isHidden && !INCIDENTAL_VARIABLE.test(name)) {
      const cure = `GLOMERS_PASS_ENV=${name} passes it`;
      this.#descriptions.set(`$${name}`, `read your environment variable ${name} (${cure})`);
    }
  }
}

/** @type {(path: string, directory: string) => boolean} */
function isWithin(path, directory) {
  return `${path}/`.startsWith(`${directory}/`);
}

/**
 * Returns whether a path of the host is a writable directory or a writable regular file.
 *
 * @param {string} hostPath
 * @param {boolean} isDirectory which of the two kinds the path must have
 */
function isWritable(hostPath, isDirectory) {
  try {
    accessSync(hostPath, constants.W_OK);
    const stats = statSync(hostPath);
    // The superuser has access to everything, even to a directory such as /proc.
    const isReadOnly = (stats.mode & constants.S_IWUSR) === 0;
    return !isReadOnly && (isDirectory ? stats.isDirectory() : stats.isFile());
  } catch {
    return false;
  }
}
