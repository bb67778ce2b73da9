// Records why a node might fail only because it is simulated. The engine's imitation of the machine
// is never exact, so a run that fails while a node has a doubt has no verdict. A run that passes
// keeps its verdict, which distinguishes a doubt from a refusal.

import { isWaiting } from "./wire.mjs";

/** @import { StepEnd } from "./wire.mjs" */

/** The doubts about one node during one run. Recording a doubt has no effect on the guest. */
export class Doubts {
  /** Whether any incarnation of the node has answered `init`, and has then waited for more input. */
  #hasStarted = false;

  /**
   * Maps the subject of each doubt, such as a path, to that doubt, in the order of their occurrence.
   *
   * @type {Map<string, { description: string, isOptional: boolean }>}
   */
  #doubts = new Map();

  /** Returns the first doubt, in words that follow the name of the node, or "" if there is none. */
  get first() {
    return this.#doubts.values().next().value?.description ?? "";
  }

  /**
   * @param {string} subject
   * @param {string} description words that follow the name of the node
   * @param {boolean} isOptional whether the doubt ends if the node goes on to answer `init`. At
   *     their start, many programs and libraries look for something that they can do without.
   */
  add(subject, description, isOptional) {
    if (this.#doubts.get(subject)?.isOptional !== false) {
      this.#doubts.set(subject, { description, isOptional });
    }
  }

  /** @param {string} subject */
  remove(subject) {
    this.#doubts.delete(subject);
  }

  /**
   * @param {StepEnd} reason
   * @param {Uint8Array} stdout the output of the step
   */
  onStepEnd(reason, stdout) {
    const mayMatter = !this.#hasStarted || this.#doubts.size > 0;
    if (!isWaiting(reason) && reason.value !== 0n && !this.#hasStarted) {
      // A program examines its surroundings at its start, often in ways that need no system call.
      this.add("start", "crashed while it was starting", false);
    } else if (isWaiting(reason) && mayMatter && Buffer.from(stdout).includes('"init_ok"')) {
      this.#hasStarted = true;
      this.#doubts = new Map([...this.#doubts].filter(([, doubt]) => !doubt.isOptional));
    }
  }
}
