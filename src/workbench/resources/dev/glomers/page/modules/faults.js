// The sentences that describe faults. The simulator names a partition "cut" and its healing "mend",
// because addresses and traces use those verbs; the visualizer shows the standard terms.

import { joinWithAnd, toSentence } from "./wording.js";

/**
 * The causes of a lost message that are not partitions, by the simulator's name for them.
 * The cause "full" replaces the simulator's name after the event "overflowed".
 */
const LOSS_CAUSES = new Map([
  ["dead", "its receiver has been killed"],
  ["full", "its receiver is down, and has a full queue"],
  ["by hand", "you dropped it"],
  ["loss", "the network is dropping messages"],
  ["service-loss", "the network is dropping messages"],
]);

/**
 * @param {string} cause the simulator's reason for dropping a message
 * @returns {string} a phrase that completes "The message is lost, because …"
 */
export function describeLoss(cause) {
  return LOSS_CAUSES.get(cause) ?? "a partition blocks the link";
}

/**
 * @param {string} command a command of the address parameter `do`, such as "cut n0 n1"
 * @returns {string} such as "You partition n0 from n1."
 */
export function describeIntervention(command) {
  const [verb, node, other] = command.split(" ");
  switch (verb) {
    case "cut":
      return `You partition ${node} from ${other ?? "the other nodes"}.`;
    case "mend":
      return `You heal the partition between ${node} and ${other ?? "the other nodes"}.`;
    case "lose":
      return `You drop the next message from ${node} to ${other}.`;
    case "ask":
      return `You send ${node} a request.`;
    default:
      return `You ${verb} ${node}.`;
  }
}

/**
 * @param {string} name the name of a fault, such as "loss", or "cut n0 n1" for a manual partition
 * @param {string} detail the simulator's description, such as "half: [n0] cut from [n1, n2]"
 * @returns {string} such as "The fault “partition” begins (half: n0 partitioned from n1 and n2)."
 */
export function describeFaultStart(name, detail) {
  if (name.startsWith("cut ")) {
    return describeIntervention(name);
  }
  const phrase = detail
    .replace(/\[([^\]]*)]/g, (match, ids) => joinWithAnd(ids.split(", ")) || "no node")
    .replace(" cut from ", " partitioned from ")
    .replace("nobody hears", "the other nodes receive nothing from");
  return toSentence(`The fault “${name}” begins (${phrase})`);
}

/** @param {string} name the name of a fault */
export function describeFaultEnd(name) {
  return name.startsWith("cut ") ? "The partition has healed." : `The fault “${name}” ends.`;
}
