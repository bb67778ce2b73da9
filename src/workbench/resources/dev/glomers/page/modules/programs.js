// Decides which programs the visualizer offers for a part, and their labels. A control takes
// its label and its address from the same Program, so that it runs the program that it names.

/**
 * @typedef {object} Program the code that the nodes run
 * @property {string} name "tuned", "textbook", or the name of a challenge or of the user's module
 * @property {boolean} [isOwn] whether this is the user's program, and not one of our solutions
 * @property {string | null} [module] the hash of the user's module, if the program is that module
 * @property {string | null} [variation] the timing of that module
 */

/**
 * @typedef {object} Setting the fields of a run's first event that identify its program
 * @property {string} part
 * @property {string} solution
 * @property {Record<string, string | undefined>} properties
 * @property {string} [module] the name of the user's module
 */

/** @typedef {"textbook" | "tuned" | "own"} Preference the programs that the start page shows */

/** @type {Program} */
const TUNED = { name: "tuned" };

/** @type {Program} */
const TEXTBOOK = { name: "textbook" };

const LABELS = new Map([["textbook", "Textbook"], ["tuned", "Tuned"]]);

/** The parameters that select a program, or that would keep the tuning of a textbook step. */
const SELECTORS = /^(solution|bean|module|variation|glomers\.(solution|challenge|textbook\..+))$/;

/** The programs that this visualizer can run. */
export class Programs {
  /**
   * @param {object} given
   * @param {string[]} [given.textbook] the parts that have a textbook solution
   * @param {Record<string, string>} [given.configured] by part, the challenge that the user has
   *   configured. An address that asks for the tuned solution of such a part runs this challenge.
   * @param {Record<string, string>} [given.started] the part, name and address of the user's
   *   program with which the server was started, if any
   */
  constructor({ textbook = [], configured = {}, started = {} }) {
    this.textbookParts = textbook;
    this.configuredByPart = new Map(Object.entries(configured));
    this.started = started;
  }

  /**
   * Returns the program of a run.
   *
   * @param {Setting} setting
   * @param {URLSearchParams} address
   * @returns {Program}
   */
  ofRun({ part, module, solution, properties }, address) {
    if (module !== undefined) {
      return ownProgram(module, address);
    }
    const defaultName = properties["glomers.challenge"] ?? this.defaultOf(part).name;
    const program = { name: solution === TUNED.name ? defaultName : solution };
    return this.ofPart(part).find(offered => isSameProgram(offered, program)) ?? program;
  }

  /**
   * Returns the programs between which the user can switch in a part.
   *
   * @param {string} part
   * @param {Program} [current] is included in any case
   */
  ofPart(part, current) {
    const programs = this.textbookParts.includes(part) ? [TEXTBOOK] : [];
    programs.push(this.defaultOf(part));
    if (this.started.part === part) {
      programs.push(ownProgram(this.started.name, new URLSearchParams(this.started.address)));
    }
    if (current) {
      programs.push(current);
    }
    return programs.filter(
      (program, index) => programs.findIndex(other => isSameProgram(program, other)) === index,
    );
  }

  /**
   * Returns the program that runs if an address selects none.
   *
   * @param {string} part
   * @returns {Program}
   */
  defaultOf(part) {
    const name = this.configuredByPart.get(part);
    return name === undefined ? TUNED : { name, isOwn: true };
  }

  /**
   * Returns the program for a part's card: the preferred one if it exists, or else the default.
   *
   * @param {string} part
   * @param {Preference} preference
   */
  preferred(part, preference) {
    const matching = this.ofPart(part).filter(program => preferenceFor(program) === preference);
    return matching.at(-1) ?? this.defaultOf(part);
  }

  /**
   * Returns the tabs of the start page. The last tab is the default, and has an empty address.
   *
   * @returns {{preference: Preference, label: string, address: string}[]}
   */
  startTabs() {
    const hasOwn = this.configuredByPart.size > 0 || "part" in this.started;
    /** @type {Preference[]} */
    const preferences = ["textbook"];
    if (!hasOwn || this.textbookParts.some(part => this.defaultOf(part) === TUNED)) {
      preferences.push("tuned");
    }
    if (hasOwn) {
      preferences.push("own");
    }
    return preferences.map(preference => ({
      preference,
      label: LABELS.get(preference) ?? "Yours",
      address: preference === preferences.at(-1) ? "" : `solution=${preference}`,
    }));
  }
}

/**
 * @param {string} name
 * @param {URLSearchParams} address the address of a run of the program
 * @returns {Program}
 */
function ownProgram(name, address) {
  return { name, isOwn: true, module: address.get("module"), variation: address.get("variation") };
}

/**
 * A server has at most one module, which may have the same name as a challenge.
 *
 * @param {Program} first
 * @param {Program} second
 */
export function isSameProgram(first, second) {
  return first.name === second.name && Boolean(first.module) === Boolean(second.module);
}

/** @param {Program} program */
export function labelOf({ name, isOwn }) {
  return isOwn ? `Yours: ${name}` : (LABELS.get(name) ?? name);
}

/**
 * Returns the preference under which the start page shows a program, or else the program's name.
 *
 * @param {Program} program
 */
export function preferenceFor({ name, isOwn }) {
  return isOwn ? "own" : name;
}

/**
 * Returns the address of the same test with a given program, to be watched from the beginning.
 *
 * @param {URLSearchParams} address
 * @param {Program} program
 */
export function withProgram(address, { name, module, variation }) {
  const changed = new URLSearchParams(
    [...withoutViewpoint(address)].filter(([parameter]) => !SELECTORS.test(parameter)),
  );
  if (module) {
    changed.set("module", module);
  } else if (name !== TUNED.name) {
    changed.set("solution", name);
  }
  if (variation) {
    changed.set("variation", variation);
  }
  return changed;
}

/** @param {URLSearchParams} address */
export function withoutViewpoint(address) {
  return new URLSearchParams([...address].filter(([name]) => name !== "at" && name !== "follow"));
}
