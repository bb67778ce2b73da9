// Records the requests that a native process might see answered differently. A run in which a node
// has made such a request has no verdict, whether it has passed or failed.

import { accessSync, constants, existsSync, statSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname } from "node:path";
import { GUEST_DIRECTORY, GUEST_ENVIRONMENT, GUEST_FILES } from "./environment.mjs";

const IN_GUEST_DIRECTORY = new RegExp(`^${GUEST_DIRECTORY}(?=/)`);

/** The host's paths whose contents no node needs, or for which a guest has a substitute. */
const DISPENSABLE_PATHS = [GUEST_DIRECTORY, tmpdir(), "/dev", ...GUEST_FILES.keys()];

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

  /** The directories of the host for which the guest's directory may stand. */
  #hostDirectories = new Set([GUEST_DIRECTORY, tmpdir()]);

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
    return [...this.#hostDirectories]
      .map((directory) => path.replace(IN_GUEST_DIRECTORY, () => directory))
      .find(existsSync);
  }

  /**
   * Records the lookup of a file that the guest lacks, if a native process would find that file. A
   * node that merely looks for its own state after a start is therefore refused nothing.
   *
   * @param {string} path
   */
  addMissingFile(path) {
    const hostPath = this.findOnHost(path);
    if (hostPath !== undefined) {
      this.#descriptions.set(path, `use this machine's file ${hostPath}`);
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
    if (hostPath && !DISPENSABLE_PATHS.some((each) => `${hostPath}/`.startsWith(`${each}/`))) {
      this.add(`use this machine's file ${hostPath}`);
    }
  }

  /**
   * Records the creation of a file, if a native process might fail to write that file. An earlier
   * lookup of the file no longer counts: the file is evidently the node's own, and a native run has
   * left the copy on the host.
   *
   * @param {string} path
   * @param {boolean} isDirectory
   */
  addCreatedFile(path, isDirectory) {
    this.#descriptions.delete(path);
    const existing = this.findOnHost(path);
    const written = existing ?? this.findOnHost(dirname(path));
    const isPresentDirectory = isDirectory && existing && statSync(existing).isDirectory();
    if (written && !isPresentDirectory && !isWritable(written, isDirectory || !existing)) {
      this.add(`write to this machine's ${written}`);
    }
  }

  /**
   * Records the lookup of an environment variable, if only a native process would find it. Once a
   * node knows its home, any of its paths may be meant to lead there.
   *
   * @param {string} name
   */
  addVariable(name) {
    if (name === "HOME") {
      this.#hostDirectories.add(homedir());
    }
    const isHidden = Object.hasOwn(process.env, name) && !GUEST_ENVIRONMENT.has(name);
    if (isHidden && !INCIDENTAL_VARIABLE.test(name)) {
      const cure = `GLOMERS_PASS_ENV=${name} passes it`;
      this.#descriptions.set(`$${name}`, `read your environment variable ${name} (${cure})`);
    }
  }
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
