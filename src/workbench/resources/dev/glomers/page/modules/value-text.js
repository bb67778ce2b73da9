// Turns the keys and values of a run into short texts. A value can be any JSON that a node sent.

/** The depths of nesting that a summary may spell out, in order of preference. */
const DEPTHS = [5, 4, 3, 2, 1, 0];

/** The greatest number of a list's items or an object's fields that a summary spells out. */
const MAX_PARTS = 3;

export const formatCount = new Intl.NumberFormat("en").format;

/**
 * Parses JSON, and returns undefined if the text is malformed.
 *
 * @param {string} text
 * @returns {any}
 */
export function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Returns a number with its noun, such as "1 key" or "1,200 keys".
 *
 * @param {number} count
 * @param {string} singular
 * @param {string} [plural]
 */
export function countOf(count, singular, plural = `${singular}s`) {
  return `${formatCount(count)} ${count === 1 ? singular : plural}`;
}

/**
 * @param {string} text
 * @param {number} maxLength
 */
export function shorten(text, maxLength) {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}

/**
 * Returns the JSON text of a key without the quotes of a string.
 *
 * @param {string} json
 */
export function keyName(json) {
  return shorten(json.replace(/^"(.+)"$/, "$1"), 32);
}

/**
 * Orders keys so that "9" precedes "10".
 *
 * @type {(a: string, b: string) => number}
 */
export const compareKeys = new Intl.Collator("en", { numeric: true }).compare;

/**
 * Returns a JSON text if it is short enough, and otherwise the most detailed summary that is. A
 * summary keeps the end of a list, where a log grows, and the largest field of an object. Examples
 * are `[…38 more, 39]`, `{log: [39 items], …}` and `{3 fields}`.
 *
 * @param {string} json
 * @param {number} maxLength
 */
export function summarize(json, maxLength) {
  const value = json.length > maxLength ? parseJson(json) : undefined;
  if (typeof value !== "object") {
    return shorten(json, maxLength);
  }
  const summaries = DEPTHS.flatMap((depth) => [
    outline(value, depth, MAX_PARTS),
    outline(value, depth, 1),
  ]);
  return summaries.find((summary) => summary.length <= maxLength) ?? shorten(json, maxLength);
}

/**
 * @param {unknown} value
 * @param {number} depth the number of levels of nesting to spell out
 * @param {number} maxFields the number of fields above which an object shows only its largest field
 * @returns {string}
 */
function outline(value, depth, maxFields) {
  if (typeof value !== "object" || value === null) {
    return JSON.stringify(value);
  }
  const outlinePart = (/** @type {unknown} */ part) => outline(part, depth - 1, maxFields);
  if (Array.isArray(value)) {
    if (depth === 0) {
      return `[${countOf(value.length, "item")}]`;
    }
    return value.length > MAX_PARTS
      ? `[…${value.length - 1} more, ${outlinePart(value.at(-1))}]`
      : `[${value.map(outlinePart).join(", ")}]`;
  }
  if (depth === 0) {
    return `{${countOf(Object.keys(value).length, "field")}}`;
  }
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${outlinePart(field)}`);
  if (fields.length <= maxFields) {
    return `{${fields.join(", ")}}`;
  }
  return `{${fields.reduce((a, b) => (b.length > a.length ? b : a))}, …}`;
}
