// Finds what guides.json says about a part and a solution, and builds the links to its runs.
// GuidesTest runs every suggestion in that file, and checks the outcome that it promises.

/**
 * @typedef {object} Suggestion
 * @property {string} action what the link does, such as "Kill the leader."
 * @property {string} outcome what happens then
 * @property {string} parameters the address parameters that replace or extend the part's setting
 */

/**
 * @typedef {object} PartGuide
 * @property {string} part the name of the part
 * @property {string} title
 * @property {string} task what the part asks for
 * @property {string} setting the address parameters with which the start page opens the part
 * @property {Record<string, SolutionGuide | undefined>} solutions by "tuned" and "textbook"
 */

/**
 * @typedef {object} SolutionGuide
 * @property {string} [summary] what the solution does
 * @property {string} [challenge] the challenge whose summary applies, if there is no own summary
 * @property {Suggestion} suggestion
 */

/**
 * @typedef {object} GuidesFile the content of guides.json
 * @property {PartGuide[]} parts in the order of the challenges
 * @property {Record<string, string>} challenges the summary of each textbook step, by its name
 */

/** The guides to the parts that this visualizer can run. */
export class Guides {
  /**
   * @param {GuidesFile} file
   * @param {string[]} parts the names of all parts, including those that a user has added
   * @param {string[]} textbookParts the names of the parts that have a textbook solution
   */
  constructor(file, parts, textbookParts) {
    this.guideByPart = new Map(file.parts.map(guide => [guide.part, guide]));
    this.summaryByChallenge = new Map(Object.entries(file.challenges));
    this.textbookParts = textbookParts;
    const guidedParts = [...this.guideByPart.keys()].filter(part => parts.includes(part));
    /** The names of all parts, in the order in which a learner should take them. */
    this.parts = [...new Set([...guidedParts, ...parts])];
  }

  /** @param {string} part */
  hasTextbook(part) {
    return this.textbookParts.includes(part);
  }

  /**
   * Returns the texts about a part and one of its solutions. Each of them may be missing.
   *
   * @param {string} part
   * @param {string} solution "tuned", "textbook" or the name of a challenge
   * @returns {{title?: string, task?: string, summary?: string, suggestion?: Suggestion}}
   */
  describe(part, solution) {
    const guide = this.guideByPart.get(part);
    const { summary, challenge = solution, suggestion } = guide?.solutions[solution] ?? {};
    return {
      title: guide?.title,
      task: guide?.task,
      summary: summary ?? this.summaryByChallenge.get(challenge),
      suggestion,
    };
  }

  /**
   * Returns the address of a part's introductory run, or of a suggestion for that run.
   *
   * @param {string} part
   * @param {string} solution
   * @param {Suggestion} [suggestion]
   */
  addressOf(part, solution, suggestion) {
    const address = withSolution(new URLSearchParams({ part, v: "2" }), solution);
    const parameters = [this.guideByPart.get(part)?.setting, suggestion?.parameters].join("&");
    for (const [name, value] of new URLSearchParams(parameters)) {
      if (name === "do") {
        address.append(name, value);
      } else {
        address.set(name, value);
      }
    }
    return address;
  }
}

/**
 * Returns the address of the same test with another solution, to be watched from the beginning.
 *
 * @param {URLSearchParams} address
 * @param {string} solution
 */
export function withSolution(address, solution) {
  const changed = withoutViewpoint(address);
  // These properties would also select a solution, or would keep the tuning of an earlier step.
  for (const name of address.keys()) {
    if (/^glomers\.(solution|challenge|textbook\..+)$/.test(name)) {
      changed.delete(name);
    }
  }
  if (solution === "tuned") {
    changed.delete("solution");
  } else {
    changed.set("solution", solution);
  }
  return changed;
}

/**
 * Returns whether two addresses have the same parameters, apart from what the viewer looks at.
 *
 * @param {URLSearchParams} first
 * @param {URLSearchParams} second
 */
export function isSameRun(first, second) {
  const [firstRun, secondRun] = [first, second].map(withoutViewpoint);
  firstRun.sort();
  secondRun.sort();
  return String(firstRun) === String(secondRun);
}

/** @param {URLSearchParams} address */
function withoutViewpoint(address) {
  return new URLSearchParams([...address].filter(([name]) => name !== "at" && name !== "follow"));
}
