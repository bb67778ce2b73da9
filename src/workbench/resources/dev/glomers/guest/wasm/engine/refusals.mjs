// Records the requests that a node is refused only because it is simulated. If the run then fails,
// the node may still be correct, so the simulator names the request and gives no verdict.

import { existsSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { GUEST_DIRECTORY, GUEST_ENVIRONMENT } from "./environment.mjs";

/** The refusals of one node during one run. Recording a refusal has no effect on the guest. */
export class Refusals {
  /**
   * Maps the subject of each refused request to its description, in the order of the requests.
   *
   * @type {Map<string, string>}
   */
  #descriptions = new Map();

  /** Returns the first refused request, in words that follow "tried to", or "" if there is none. */
  get first() {
    return this.#descriptions.values().next().value ?? "";
  }

  /** @param {string} request words that follow "tried to" */
  add(request) {
    this.#descriptions.set(request, request);
  }

  /**
   * Records the lookup of a file that the guest lacks, if a native process would find that file. A
   * node that merely looks for its own state after a start is therefore refused nothing.
   *
   * @param {string} path
   */
  addMissingFile(path) {
    // The guest's directory is its home, and also stands for a native node's working directory.
    const relative = path.replace(new RegExp(`^${GUEST_DIRECTORY}/`), "");
    const hostPath = [path, join(tmpdir(), relative), join(homedir(), relative)].find(existsSync);
    if (hostPath !== undefined) {
      this.#descriptions.set(path, `use this machine's file ${hostPath}`);
    }
  }

  /**
   * Withdraws the refusal of a file that the node has now created. The file is evidently the node's
   * own, and an earlier native run has left the copy on the host.
   *
   * @param {string} path
   */
  withdrawFile(path) {
    this.#descriptions.delete(path);
  }

  /**
   * Records the lookup of an environment variable, if only a native process would find it.
   *
   * @param {string} name
   */
  addVariable(name) {
    if (Object.hasOwn(process.env, name) && !GUEST_ENVIRONMENT.has(name)) {
      const cure = `GLOMERS_PASS_ENV=${name} passes it`;
      this.#descriptions.set(`$${name}`, `read your environment variable ${name} (${cure})`);
    }
  }
}
