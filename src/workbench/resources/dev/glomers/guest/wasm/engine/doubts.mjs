// Records why a node might fail only because it is simulated. The engine's imitation of the machine
// is never exact, so only a native build can decide a failure while a node has a doubt. A valid run
// keeps its verdict, which distinguishes a doubt from a refusal.

/** Each step reports a node's claims. A node claims its number or its role among the first ones. */
const MAX_CLAIMS = 20;

/** Finds the word "lock" in a path. */
const LOCK = /(?<![a-z])lock/i;

/** The doubts about one node during one run. Recording a doubt has no effect on the guest. */
export class Doubts {
  /** Whether the node has read input or panicked. Until then, it can only object to the machine. */
  isExitOwnFault = false;

  /**
   * Maps the subject of each doubt, such as a path, to that doubt. The oldest doubt comes first.
   *
   * @type {Map<string, { description: string, isOptional: boolean }>}
   */
  #doubts = new Map();

  /**
   * The doubts, by subject, that can explain even wrong data: real nodes share one machine, which
   * tells them apart, whereas simulated nodes have identical machines of their own.
   *
   * @type {Map<string, string>}
   */
  aboutSharing = new Map();

  /**
   * The paths that the node has created by a call that fails if the path exists. Only one real node
   * can succeed in such a call, so a path that another node has claimed too is a doubt.
   *
   * @type {string[]}
   */
  claims = [];

  /** Whether the guest's library has said that it accepts an existing directory for its mkdir. */
  acceptsExistingDirectory = false;

  /** Returns the first doubt, in words that follow the name of the node, or "" if there is none. */
  get first() {
    return this.#doubts.values().next().value?.description ?? "";
  }

  /**
   * @param {string} subject
   * @param {string} description words that follow the name of the node
   * @param {boolean} isOptional whether the doubt ends if the node goes on to answer `init`. At
   *     their start, many programs look for a file that they can do without.
   */
  add(subject, description, isOptional = false) {
    if (this.#doubts.get(subject)?.isOptional !== false) {
      this.#doubts.set(subject, { description, isOptional });
    }
  }

  /** @param {string} path */
  addClaim(path) {
    if (this.claims.length < MAX_CLAIMS && !this.claims.includes(path)) {
      this.claims.push(path);
    }
  }

  /**
   * No flag of mkdir says whether the node minds that a directory exists. A directory is no claim
   * if the node has looked for it first, as Go's MkdirAll does, or if its library says so, as for
   * Rust's create_dir_all. A directory that is named like a lock is always a claim.
   *
   * @param {string} path
   * @param {boolean} wasLookedUp
   */
  addDirectory(path, wasLookedUp) {
    if (!(wasLookedUp || this.acceptsExistingDirectory) || LOCK.test(path)) {
      this.addClaim(path);
    }
  }

  /**
   * Records a new file. The directories that hold it are no claims, unless they are locks.
   *
   * @param {string} path
   */
  addFile(path) {
    this.claims = this.claims.filter((claim) => !path.startsWith(claim + "/") || LOCK.test(claim));
  }

  /** @param {string} subject */
  remove(subject) {
    this.#doubts.delete(subject);
  }

  /** @param {Uint8Array} stdout the output of a step that the node has survived */
  removeOptionalIfStarted(stdout) {
    if (this.#doubts.size > 0 && Buffer.from(stdout).includes('"init_ok"')) {
      this.#doubts = new Map([...this.#doubts].filter(([, doubt]) => !doubt.isOptional));
    }
  }
}

/** The claims of all nodes of one run. */
export class ClusterClaims {
  /** @type {string[][]} */
  #claimsByNode = [];

  /** @param {number} run */
  constructor(run) {
    this.run = run;
  }

  /**
   * Replaces the claims of a node, and returns its doubt about them, or "" if there is none.
   *
   * @param {number} node
   * @param {string[]} claims
   */
  update(node, claims) {
    this.#claimsByNode[node] = claims;
    const contested = claims.find((path) =>
      this.#claimsByNode.some((others, other) => other !== node && others.includes(path)),
    );
    return contested ? `created ${contested}, for which real nodes would compete` : "";
  }
}
