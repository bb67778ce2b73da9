// The picture of Kafka's logs. It uses only the clients' requests and the replies to them, so it
// works for any node.

import { cellRow, choosePositions, element, picture } from "./picture-elements.js";
import { RecentItems, Timeline, getOrCreate } from "./timeline.js";
import { compareKeys, countOf, shorten } from "./value-text.js";

const MAX_ROWS = 7;

/** The number of characters above which a cell abbreviates its message. */
const MAX_MESSAGE_LENGTH = 6;

/** The width of the label at the start of a row, in pixels. pictures.css has the same width. */
const LABEL_WIDTH = 62;

/**
 * A message at an offset. If nodes give one offset to two messages, each message is an entry.
 *
 * @typedef {object} Entry
 * @property {number} offset
 * @property {string} message as JSON text
 * @property {number} revealedAt the index of the event that first acknowledged or returned it
 * @property {number} polledAt the index of the event that first returned it, or Infinity
 */

/**
 * @typedef {object} Log
 * @property {Map<string, Entry>} entries by offset and message
 * @property {Timeline<number>} committedOffset
 */

export class KafkaPicture {
  /** @type {Map<string, Log>} */
  #logsByKey = new Map();

  /** @type {RecentItems<string>} */
  #activeKeys = new RecentItems(MAX_ROWS);

  /**
   * The number of acknowledged entries, in all logs, that no poll has returned.
   *
   * @type {Timeline<number>}
   */
  #unpolledCount = new Timeline();

  /**
   * Records what a reply reveals. Malformed parts of a request or a reply are ignored.
   *
   * @param {number} eventIndex
   * @param {any} request
   * @param {any} reply
   */
  recordReply(eventIndex, request, reply) {
    if (reply.type === "send_ok") {
      this.#recordEntry(eventIndex, String(request.key), [reply.offset, request.msg], false);
    } else if (reply.type === "poll_ok") {
      for (const [key, pairs] of Object.entries(reply.msgs ?? {})) {
        for (const pair of Array.isArray(pairs) ? pairs.filter(Array.isArray) : []) {
          this.#recordEntry(eventIndex, key, pair, true);
        }
      }
    } else if (reply.type === "commit_offsets_ok") {
      for (const [key, offset] of Object.entries(request.offsets ?? {})) {
        const { committedOffset } = this.#logOf(key);
        if (typeof offset === "number" && offset > (committedOffset.latest() ?? -1)) {
          committedOffset.set(eventIndex, offset);
          this.#activeKeys.use(eventIndex, key);
        }
      }
    }
  }

  /**
   * @param {number} eventIndex
   * @param {string} key
   * @param {unknown[]} offsetAndMessage
   * @param {boolean} isPolled
   */
  #recordEntry(eventIndex, key, [offset, value], isPolled) {
    if (typeof offset !== "number") {
      return;
    }
    const { entries } = this.#logOf(key);
    const message = JSON.stringify(value ?? null);
    const id = `${offset} ${message}`;
    const known = entries.get(id);
    let unpolledChange;
    if (!known) {
      const polledAt = isPolled ? eventIndex : Infinity;
      entries.set(id, { offset, message, revealedAt: eventIndex, polledAt });
      unpolledChange = isPolled ? 0 : 1;
    } else if (isPolled && known.polledAt === Infinity) {
      known.polledAt = eventIndex;
      unpolledChange = -1;
    } else {
      return;
    }
    this.#unpolledCount.set(eventIndex, (this.#unpolledCount.latest() ?? 0) + unpolledChange);
    this.#activeKeys.use(eventIndex, key);
  }

  /** @param {string} key */
  #logOf(key) {
    const emptyLog = () => ({ entries: new Map(), committedOffset: new Timeline() });
    return getOrCreate(this.#logsByKey, key, emptyLog);
  }

  /**
   * @param {number} eventCount
   * @param {number} width in pixels
   * @param {boolean} isCompact whether the picture shares its space with another picture
   */
  draw(eventCount, width, isCompact) {
    const keys = this.#activeKeys.at(eventCount).slice(0, isCompact ? 4 : MAX_ROWS);
    const rows = keys
      .sort(compareKeys)
      .map((key) => drawLog(key, this.#logOf(key), eventCount, width - LABEL_WIDTH));
    const unpolledCount = this.#unpolledCount.at(eventCount) ?? 0;
    return picture(
      "kafka",
      `Logs: ${countOf(unpolledCount, "entry", "entries")} not polled yet`,
      [
        "Each cell is a message under its offset: ",
        element("span.cell.pending", "only acknowledged"),
        ", ",
        element("span.cell", "returned by a poll"),
        ", or ",
        element("span.cell.commit-mark", "at the committed offset"),
        ".",
      ],
      rows.length > 0 ? rows : element("p.nothing", "No send has been acknowledged yet."),
    );
  }
}

/**
 * @param {string} key
 * @param {Log} log
 * @param {number} eventCount
 * @param {number} width the width for the cells, in pixels
 */
function drawLog(key, log, eventCount, width) {
  const entries = [...log.entries.values()]
    .filter((entry) => entry.revealedAt < eventCount)
    .sort((a, b) => a.offset - b.offset);
  const committedOffset = log.committedOffset.at(eventCount);
  const committed = entries.findLastIndex((entry) => entry.offset <= (committedOffset ?? -1));
  const firstUnpolled = entries.findIndex((entry) => entry.polledAt >= eventCount);
  const last = entries.length - 1;
  const messageLength = Math.min(
    MAX_MESSAGE_LENGTH,
    entries.reduce((longest, entry) => Math.max(longest, entry.message.length), 0),
  );
  const offsetLength = String(entries.at(-1)?.offset ?? 0).length;
  const cellWidth = Math.max(28, 8 + 7 * offsetLength, 9 * messageLength);
  const positions = choosePositions(
    { first: 0, last, focusPoints: [last], landmarks: [committed, firstUnpolled] },
    width / cellWidth,
  );
  const cells = cellRow(positions, cellWidth, (position) => {
    const { offset, message, polledAt } = entries[position];
    const isShared = [-1, 1].some((step) => entries[position + step]?.offset === offset);
    const cell = element("span.cell", shorten(message, Math.floor(cellWidth / 9)));
    cell.classList.toggle("pending", polledAt >= eventCount);
    cell.classList.toggle("commit-mark", position === committed);
    cell.classList.toggle("conflict", isShared);
    cell.title = isShared
      ? `Several messages have offset ${offset}.`
      : `Offset ${offset} holds ${shorten(message, 200)}.`;
    return element("span.entry", element("small", String(offset)), cell);
  });
  // Long keys usually differ at their ends.
  const label = key.length > 12 ? `${key.slice(0, 5)}…${key.slice(-6)}` : key;
  return element("div.log", element("b", `key ${label}`), cells);
}
