// Turns JSON values into short English phrases. The values come from nodes, and can be anything.

import { countOf, shorten } from "./value-text.js";

/** The number of items up to which a list is spelled out. A longer list is only counted. */
export const MAX_LISTED_ITEMS = 5;
const MAX_STRING_LENGTH = 48;

/**
 * @param {number} count
 * @param {string} singular
 * @param {string} [plural]
 * @returns {string} such as "no values", "1 value" or "3 values"
 */
export function counted(count, singular, plural = singular + "s") {
  return count === 0 ? `no ${plural}` : countOf(count, singular, plural);
}

/**
 * @param {string[]} phrases
 * @returns {string} such as "a, b and c"
 */
export function joinWithAnd(phrases) {
  if (phrases.length < 2) {
    return phrases.join("");
  }
  return `${phrases.slice(0, -1).join(", ")} and ${phrases.at(-1)}`;
}

/**
 * @param {string[]} phrases
 * @param {string} noun the name of one item
 * @returns {string} the phrases if they are few, such as "a and b", or else a count: "9 values"
 */
export function listOrCount(phrases, noun) {
  const isShort = phrases.length > 0 && phrases.length <= MAX_LISTED_ITEMS;
  return isShort ? joinWithAnd(phrases) : counted(phrases.length, noun);
}

/**
 * @param {unknown} value
 * @returns {string} such as "17", "“pear”" or "a list of 3 items"
 * @throws {TypeError} if the value is undefined, which means that a message lacks a field
 */
export function describeValue(value) {
  if (value === undefined) {
    throw new TypeError("the message lacks a field");
  }
  if (value === null) {
    return "nothing";
  }
  if (Array.isArray(value)) {
    return value.length === 0 ? "an empty list" : `a list of ${counted(value.length, "item")}`;
  }
  if (typeof value === "object") {
    return `an object with ${counted(Object.keys(value).length, "field")}`;
  }
  if (typeof value === "string") {
    return `“${shorten(value, MAX_STRING_LENGTH)}”`;
  }
  // JSON.parse has rounded such a number, so its digits would be wrong.
  const isRounded = typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return isRounded ? "a large number" : String(value);
}

/**
 * @param {unknown} key
 * @returns {string} "key 3" for a number, or the key itself for a name such as "sum"
 */
export function describeKey(key) {
  if (typeof key !== "string") {
    return `key ${describeValue(key)}`;
  }
  const shortKey = shorten(key, MAX_STRING_LENGTH);
  return /^\d+$/.test(key) ? `key ${shortKey}` : shortKey;
}

/**
 * @param {string} clause
 * @returns {string} the clause with a full stop. Its first letter stays, as it may belong to an ID.
 */
export function toSentence(clause) {
  return /[.…]$/.test(clause) ? clause : clause + ".";
}
