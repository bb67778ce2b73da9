// The registers of each node at each moment of a run, and the transactions that wrote them.

import { RecentItems, Timeline, getOrCreate } from "./timeline.js";

/** The number of recently written keys whose changes RegisterWatcher.java reports. */
const MAX_WATCHED_KEYS = 16;

/**
 * A transaction that writes. Keys and values are JSON texts.
 *
 * @typedef {object} Transaction
 * @property {number} number counts the writing transactions from 1, in the order of their requests
 * @property {Map<string, string>} writes the transaction's last write to each key
 * @property {number[]} [timestamp] known once an inspectable node has applied one of the writes
 */

/**
 * @typedef {object} Register
 * @property {string} value as JSON text
 * @property {number[]} timestamp empty if the value is known only from a reply
 * @property {Transaction | undefined} writer
 * @property {number} changedAt the index of the event that revealed the value
 */

/** @typedef {"visible" | "half visible" | "not yet" | "overwritten"} Visibility */

export class RegisterHistory {
  /** Whether the nodes expose their registers. Otherwise the values come from their replies. */
  isInspectable = false;

  /** @type {RecentItems<string>} */
  writtenKeys = new RecentItems(MAX_WATCHED_KEYS);

  /**
   * The transactions with several writes that most recently took effect at their first node.
   *
   * @type {RecentItems<Transaction>}
   */
  multiKeyTransactions = new RecentItems(3);

  #transactionCount = 0;

  /**
   * The transaction that wrote each value, by key and value. The workload never repeats a pair.
   *
   * @type {Map<string, Transaction>}
   */
  #writers = new Map();

  /**
   * The history of each register, by node and key.
   *
   * @type {Map<string, Timeline<Register>>}
   */
  #registers = new Map();

  /**
   * The register that changed last at each node.
   *
   * @type {Map<string, Timeline<Register>>}
   */
  #changesByNode = new Map();

  /**
   * The index of the event that last killed each node. A kill invalidates all earlier values.
   *
   * @type {Map<string, Timeline<number>>}
   */
  #killsByNode = new Map();

  recordInspectable() {
    this.isInspectable = true;
  }

  /**
   * @param {number} eventIndex
   * @param {any} request
   */
  recordRequest(eventIndex, request) {
    const writes = microOperationsOf(request).filter(({ type }) => type === "w");
    if (writes.length === 0) {
      return;
    }
    const transaction = { number: ++this.#transactionCount, writes: new Map() };
    for (const { key, value } of writes) {
      transaction.writes.set(key, value);
      this.#writers.set(`${key} ${value}`, transaction);
      this.writtenKeys.use(eventIndex, key);
    }
  }

  /**
   * Takes the values that a transaction read or wrote to be the node's values, unless the node
   * exposes its registers.
   *
   * @param {number} eventIndex
   * @param {string} node
   * @param {any} reply
   */
  recordReply(eventIndex, node, reply) {
    if (!this.isInspectable && reply.type === "txn_ok") {
      for (const { key, value } of microOperationsOf(reply)) {
        this.#setRegister(eventIndex, node, key, value, []);
      }
    }
  }

  /**
   * @param {number} eventIndex
   * @param {string} node
   * @param {[number[], ...[unknown, unknown][]][]} changes timestamps with their keys and values
   */
  recordChanges(eventIndex, node, changes) {
    for (const [timestamp, ...writes] of changes) {
      for (const [key, value] of writes) {
        this.#setRegister(eventIndex, node, JSON.stringify(key), JSON.stringify(value), timestamp);
      }
    }
  }

  /**
   * @param {number} eventIndex
   * @param {string} node
   */
  recordKill(eventIndex, node) {
    getOrCreate(this.#killsByNode, node, () => new Timeline()).set(eventIndex, eventIndex);
  }

  /**
   * @param {number} eventIndex
   * @param {string} node
   * @param {string} key
   * @param {string} value
   * @param {number[]} timestamp
   */
  #setRegister(eventIndex, node, key, value, timestamp) {
    if (!this.isInspectable && this.register(node, key, Infinity)?.value === value) {
      return;
    }
    const writer = this.#writers.get(`${key} ${value}`);
    const register = { value, timestamp, writer, changedAt: eventIndex };
    getOrCreate(this.#registers, `${node} ${key}`, () => new Timeline()).set(eventIndex, register);
    if (writer) {
      getOrCreate(this.#changesByNode, node, () => new Timeline()).set(eventIndex, register);
    }
    if (writer && !writer.timestamp && this.isInspectable) {
      writer.timestamp = timestamp;
      if (writer.writes.size > 1) {
        this.multiKeyTransactions.use(eventIndex, writer);
      }
    }
  }

  /**
   * Returns a node's register, or undefined if nothing is known about the key at the node.
   *
   * @param {string} node
   * @param {string} key
   * @param {number} eventCount
   */
  register(node, key, eventCount) {
    return this.#sinceKill(this.#registers.get(`${node} ${key}`), node, eventCount);
  }

  /**
   * Returns the register that changed last at a node.
   *
   * @param {string} node
   * @param {number} eventCount
   */
  latestChange(node, eventCount) {
    return this.#sinceKill(this.#changesByNode.get(node), node, eventCount);
  }

  /**
   * @param {Timeline<Register> | undefined} timeline
   * @param {string} node
   * @param {number} eventCount
   */
  #sinceKill(timeline, node, eventCount) {
    const register = timeline?.at(eventCount);
    const killedAt = this.#killsByNode.get(node)?.at(eventCount) ?? -1;
    return register && register.changedAt > killedAt ? register : undefined;
  }

  /**
   * Returns how much of a transaction a node shows. A write that a newer value has replaced is not
   * missing, so a transaction is half visible only if the node holds an older value for some key.
   *
   * @param {Transaction} transaction
   * @param {string} node
   * @param {number} eventCount
   * @returns {Visibility}
   */
  visibility(transaction, node, eventCount) {
    const watchedKeys = this.writtenKeys.at(eventCount);
    const registers = [...transaction.writes.keys()]
      .filter((key) => watchedKeys.includes(key))
      .map((key) => this.register(node, key, eventCount));
    const showsWrite = registers.some((register) => register?.writer === transaction);
    const lacksWrite = registers.some(
      (register) =>
        register?.writer !== transaction && isOlder(register?.timestamp, transaction.timestamp),
    );
    if (showsWrite) {
      return lacksWrite ? "half visible" : "visible";
    }
    return lacksWrite ? "not yet" : "overwritten";
  }
}

/**
 * Compares timestamps lexicographically. A missing timestamp is older than any other.
 *
 * @param {number[]} [timestamp]
 * @param {number[]} [other]
 */
export function isOlder(timestamp = [], other = []) {
  const index = other.findIndex((number, position) => number !== timestamp[position]);
  return index >= 0 && (index >= timestamp.length || timestamp[index] < other[index]);
}

/**
 * Returns the reads and writes in the body of a request or a reply, and skips malformed ones.
 *
 * @param {{txn?: unknown}} body
 */
function microOperationsOf({ txn }) {
  return (Array.isArray(txn) ? txn.filter(Array.isArray) : []).map(([type, key, value]) => ({
    type,
    key: JSON.stringify(key ?? null),
    value: JSON.stringify(value ?? null),
  }));
}
