// The picture of a key-value service: its keys and values, and its latest requests.

import { element, picture } from "./picture-elements.js";
import { RecentItems, Timeline, getOrCreate } from "./timeline.js";
import { countOf, formatCount, keyName, summarize } from "./value-text.js";

const MAX_ROWS = 5;
const MAX_REQUESTS = 6;

/** The approximate width of a character in the table, in pixels. */
const CHARACTER_WIDTH = 7.3;

/**
 * A request that the service executed. Keys and values are JSON texts, and "" means no value.
 *
 * @typedef {object} Access
 * @property {number} time in nanoseconds
 * @property {string} sender
 * @property {string} type "read", "write" or "cas"
 * @property {string} key
 * @property {boolean} succeeded
 * @property {boolean} isStale whether the outcome would have been different on the newest value
 * @property {string} value the value written, read by a stale read, or expected by a refused cas
 */

/**
 * An access, with the index of its event and the newest value of its key before the access.
 *
 * @typedef {Access & {eventIndex: number, newest: string}} RecordedAccess
 */

export class StorePicture {
  #name;

  /** @type {Map<string, Timeline<Access>>} */
  #writesByKey = new Map();

  /** @type {RecentItems<string>} */
  #changedKeys = new RecentItems(MAX_ROWS);

  /**
   * Has one change for each key, at the moment of the key's creation.
   *
   * @type {Timeline<string>}
   */
  #createdKeys = new Timeline();

  /** @type {Timeline<RecordedAccess>} */
  #staleAccesses = new Timeline();

  /** @type {Timeline<RecordedAccess>} */
  #refusals = new Timeline();

  /** @type {Timeline<RecordedAccess>} */
  #accesses = new Timeline();

  /** @param {string} name the name of the service, such as "seq-kv" */
  constructor(name) {
    this.#name = name;
  }

  /**
   * @param {number} eventIndex
   * @param {Access} access
   */
  record(eventIndex, access) {
    const writes = getOrCreate(this.#writesByKey, access.key, () => new Timeline());
    const newest = writes.latest()?.value ?? "";
    const recorded = { ...access, eventIndex, newest };
    this.#accesses.set(eventIndex, recorded);
    if (isRefusedCas(access)) {
      this.#refusals.set(eventIndex, recorded);
    } else if (access.isStale) {
      this.#staleAccesses.set(eventIndex, recorded);
    } else if (access.type !== "read" && access.value !== newest) {
      writes.set(eventIndex, access);
      this.#changedKeys.use(eventIndex, access.key);
      if (!newest) {
        this.#createdKeys.set(eventIndex, access.key);
      }
    }
  }

  /**
   * Returns the writes that produced the current values, beginning with the most recent.
   *
   * @param {number} eventCount
   */
  #latestWrites(eventCount) {
    const keys = this.#changedKeys.at(eventCount);
    return keys.flatMap((key) => this.#writesByKey.get(key)?.at(eventCount) ?? []);
  }

  /**
   * Returns the text of the service's card. Each entry comes in versions from long to short.
   *
   * @param {number} eventCount
   */
  describe(eventCount) {
    const latest = this.#accesses.at(eventCount);
    const warning = latest ? warningOf(latest) : "";
    const entries = this.#latestWrites(eventCount)
      .slice(0, warning ? 2 : 3)
      .map(({ key, value }) => [
        ...[20, 10].map((length) => `${keyName(key)} = ${summarize(value, length)}`),
        `${keyName(key)} = …`,
        keyName(key),
      ]);
    return { entries: entries.length > 0 ? entries : [["no keys yet"]], warning };
  }

  /**
   * @param {number} eventCount
   * @param {number} width in pixels
   * @param {boolean} isCompact whether the picture shares its space with another picture
   */
  draw(eventCount, width, isCompact) {
    const writes = this.#latestWrites(eventCount).slice(0, isCompact ? 3 : MAX_ROWS);
    const keyCount = this.#createdKeys.changeCount(eventCount);
    const keyLength = Math.max(0, ...writes.map(({ key }) => keyName(key).length));
    const valueLength = Math.max(12, Math.floor((width - 56) / CHARACTER_WIDTH) - keyLength);
    const rows = writes.map(({ key, value, sender }) =>
      element(
        "tr",
        element("th", keyName(key)),
        element("td.stored", summarize(value, valueLength)),
        element("td", sender),
      ),
    );
    const selection = writes.length < keyCount ? `${writes.length} of ` : "";
    return picture(
      "store",
      `${this.#name}: ${selection}${countOf(keyCount, "key")}`,
      ["Each row is a key, its newest value and its last writer."],
      element("table", rows),
      this.#drawRequests(eventCount, isCompact ? 0 : MAX_REQUESTS),
    );
  }

  /**
   * Draws the latest requests. The last stale request and the last refused cas stay in the list
   * however old they are, so that the reader has time to see them.
   *
   * @param {number} eventCount
   * @param {number} maxCount the number of requests to draw besides those two
   */
  #drawRequests(eventCount, maxCount) {
    const accesses = new Set([
      ...this.#accesses.recent(eventCount, maxCount),
      ...this.#staleAccesses.recent(eventCount, 1),
      ...this.#refusals.recent(eventCount, 1),
    ]);
    const rows = [...accesses].sort((a, b) => b.eventIndex - a.eventIndex).map(drawAccess);
    const staleCount = formatCount(this.#staleAccesses.changeCount(eventCount));
    const refusalCount = formatCount(this.#refusals.changeCount(eventCount));
    const counts = element("small", ` ${staleCount} stale and ${refusalCount} refused so far`);
    return [maxCount > 0 && element("h3", "Latest requests", counts), ...rows];
  }
}

/** @param {Access} access */
function isRefusedCas(access) {
  return access.type === "cas" && !access.succeeded;
}

/**
 * Returns the label of a stale or refused request, or "" for an ordinary request.
 *
 * @param {Access} access
 */
function warningOf(access) {
  if (isRefusedCas(access)) {
    return "refused cas";
  }
  return access.isStale ? `stale ${access.type}` : "";
}

/** @param {RecordedAccess} access */
function drawAccess(access) {
  const warning = warningOf(access);
  const row = element(
    "p.access",
    element("time", `${(access.time / 1e9).toFixed(3)} s`),
    element("span", warning && element("b", `${warning}: `), explain(access)),
  );
  row.classList.toggle("refused", isRefusedCas(access));
  row.classList.toggle("stale", access.isStale);
  return row;
}

/** @param {RecordedAccess} access */
function explain(access) {
  const { sender, type, isStale } = access;
  const key = keyName(access.key);
  const value = summarize(access.value, 32);
  const newest = summarize(access.newest, 32);
  const truth = newest ? `the newest value was ${newest}` : "the key did not exist";
  if (isRefusedCas(access)) {
    return isStale
      ? `${sender} rightly expected ${key} = ${value}, but the store checked an outdated copy.`
      : `${sender} expected ${key} = ${value}, but ${truth}.`;
  }
  const content = type === "read" ? access.newest : access.value;
  if (!isStale && content.startsWith("{")) {
    // An object would not read as part of a sentence, and the table above shows it.
    return `${sender} ${type === "read" ? "read" : "wrote"} the object under ${key}.`;
  }
  if (type === "read") {
    const seen = isStale ? value : newest;
    const finding = seen ? `${key} = ${seen}` : `that ${key} does not exist`;
    return `${sender} read ${finding}${isStale ? `, but ${truth}` : ""}.`;
  }
  const change = `${sender} wrote ${key} = ${value}${type === "cas" ? " (cas)" : ""}`;
  return isStale ? `${change} on an outdated copy, but ${truth}.` : `${change}.`;
}
