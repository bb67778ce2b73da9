// What happens to the messages for a node that is down, which means killed or paused. A message
// waits at the node, finds the node's queue full, or is redelivered after the node's restart.

import { describeArrival, describeTask } from "./captions.js";
import { describeLoss } from "./faults.js";

/**
 * A message between servers, or the request of a client. Times are in nanoseconds.
 *
 * @typedef {object} Delivery
 * @property {string} dest
 * @property {number} at the index of the event that sends the message
 * @property {number} due the time at which the message's latency is over
 * @property {number} end the time at which the receiver reads the message, or at which it is lost
 * @property {number} endAt the index of that event
 * @property {string} [outage] "killed" or "paused", if the message meets an outage of its receiver
 * @property {number} [waitsFrom] the time from which the message waits at its receiver
 * @property {boolean} [unread] whether it has entered the stdin of a paused process
 * @property {boolean} [redelivered]
 * @property {string} [lost] the cause of the message's loss
 * @property {import("./captions.js").Operation} [operation] the operation of a client's request
 */

/** @typedef {Delivery & import("./captions.js").Message} Message */

/** On the real clock, even a message that is dropped at once ends a moment after it is due. */
const MIN_WAIT_NANOS = 1e6;

/**
 * Returns whether a message waits at its receiver at some time of the run.
 *
 * @param {Delivery} message
 */
export function waits({ waitsFrom, end }) {
  return waitsFrom !== undefined && end - waitsFrom >= MIN_WAIT_NANOS;
}

/**
 * Returns the time at which a message leaves its link, to be read, to wait, or to be lost.
 *
 * @param {Delivery} message
 */
export function endOfFlight(message) {
  return Math.min(message.waitsFrom ?? Infinity, message.end);
}

/**
 * @param {Delivery} message
 * @param {{now: number, index: number}} moment a time, and the number of events that have happened
 */
export function isWaiting(message, { now, index }) {
  const isUnderway = message.at < index && index <= message.endAt;
  return isUnderway && waits(message) && endOfFlight(message) <= now;
}

/**
 * @param {Message} message
 * @returns {string} such as "batch message from n0 to n1"
 */
function nameOf({ operation, type, src, dest }) {
  return operation
    ? `client's request to ${dest} to ${describeTask(operation)}`
    : `${type} message from ${src} to ${dest}`;
}

/**
 * @param {Delivery} message
 * @returns {string} a sentence to follow the one about the sending, or "" if there is no wait
 */
export function describeWait(message) {
  const { dest, outage, operation } = message;
  const noun = operation ? "request" : "message";
  return waits(message) ? `The ${noun} will wait at ${dest}, which is ${outage}.` : "";
}

/**
 * @param {Message} message a message that has ended
 * @returns {string} the sentences that say how the message is received or lost
 */
export function describeEnd(message) {
  const { dest, operation, lost, redelivered } = message;
  const duration = ((message.end - endOfFlight(message)) / 1e9).toFixed(3) + " s";
  if (lost) {
    const delay = waits(message) ? ` after waiting for ${duration}` : "";
    return `The ${nameOf(message)} is lost${delay}, because ${describeLoss(lost)}.`;
  }
  const arrival = operation
    ? `${dest} receives a client's request to ${describeTask(operation)}.`
    : describeArrival(message);
  if (redelivered) {
    return `${arrival} It has waited for ${duration}, and is redelivered after the restart.`;
  }
  return waits(message) ? `${arrival} It has waited for ${duration}.` : arrival;
}

/**
 * Counts what has happened to the messages that met an outage of their receiver.
 *
 * @param {Delivery[]} messages
 * @returns {[string, number][]} each fate, with the number of its messages
 */
export function countFates(messages) {
  const received = messages.filter(message => !message.lost && message.end < Infinity);
  const lost = messages.filter(message => message.lost);
  return [
    ["waited for the end of a pause", received.filter(each => !each.redelivered).length],
    ["redelivered after a restart", received.filter(each => each.redelivered).length],
    ["lost to a full queue", lost.filter(each => each.lost === "full").length],
    ["lost otherwise", lost.filter(each => each.lost !== "full").length],
  ];
}
