// Finds what guides.json says about a part and a solution, and builds the links to its runs.
// GuidesTest runs every suggestion in that file, and checks the outcome that it promises.

import { withoutViewpoint, withProgram } from "./programs.js";

/** @typedef {import("./programs.js").Program} Program */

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
   * @param {number} format the current version of the format of addresses
   */
  constructor(file, parts, format) {
    this.format = String(format);
    this.guideByPart = new Map(file.parts.map(guide => [guide.part, guide]));
    this.summaryByChallenge = new Map(Object.entries(file.challenges));
    const guidedParts = [...this.guideByPart.keys()].filter(part => parts.includes(part));
    /** The names of all parts, in the order in which a learner should take them. */
    this.parts = [...new Set([...guidedParts, ...parts])];
  }

  /**
   * Returns the texts about a part and a program. Each of them may be missing, and the user's own
   * program has neither a summary nor a suggestion.
   *
   * @param {string} part
   * @param {Program} program
   * @returns {{title?: string, task?: string, summary?: string, suggestion?: Suggestion}}
   */
  describe(part, { name, isOwn }) {
    const guide = this.guideByPart.get(part);
    if (isOwn) {
      return { title: guide?.title, task: guide?.task };
    }
    const { summary, challenge = name, suggestion } = guide?.solutions[name] ?? {};
    return {
      title: guide?.title,
      task: guide?.task,
      summary: summary ?? this.summaryByChallenge.get(challenge),
      suggestion,
    };
  }

  /**
   * Returns the address of a part's introductory run, or of a suggestion for that run. The user's
   * own program gets the official test instead, because the introductory run has no faults.
   *
   * @param {string} part
   * @param {Program} program
   * @param {Suggestion} [suggestion]
   */
  addressOf(part, program, suggestion) {
    const address = withProgram(new URLSearchParams({ part, v: this.format }), program);
    if (program.isOwn) {
      return address;
    }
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
