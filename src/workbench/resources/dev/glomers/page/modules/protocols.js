// What the messages of each protocol mean, as phrases from which captions.js builds sentences.
//
// A user's node may send any body under any type. The functions here assume the usual fields, and
// may throw if a body has others. The caller then falls back to a general description.

import {
  counted,
  describeKey,
  describeValue,
  joinWithAnd,
  listOrCount,
  MAX_LISTED_ITEMS,
} from "./wording.js";

/** @typedef {Record<string, any>} Body the parsed body of a message */

const TERMS_PER_ROUND = 1_000_000_000;

/**
 * What each request asks for. A phrase completes "n1 asks n0 to …".
 *
 * @type {Record<string, (request: Body) => string>}
 */
export const REQUESTS = {
  echo: ({ echo }) => `echo ${describeValue(echo)}`,
  generate: () => "generate a unique ID",
  broadcast: ({ message }) => `broadcast ${describeValue(message)}`,
  add: ({ delta, element }) =>
    delta === undefined
      ? `add ${describeValue(element)} to the set`
      : `add ${describeValue(delta)} to the counter`,
  read: ({ key }) => (key === undefined ? "read its state" : `read ${describeKey(key)}`),
  write: ({ key, value }) => `set ${describeKey(key)} to ${describeValue(value)}`,
  cas: describeCas,
  send: ({ key, msg }) => `append ${describeValue(msg)} to ${describeKey(key)}`,
  poll: ({ offsets }) => `poll ${describeSingleOffset(offsets, "from") ?? countKeys(offsets)}`,
  commit_offsets: ({ offsets }) => `commit ${describeCommits(offsets)}`,
  list_committed_offsets: ({ keys }) =>
    `list the committed offsets of ${listOrCount(keys.map(describeKey), "key")}`,
  txn: ({ txn }) =>
    txn.length > MAX_LISTED_ITEMS
      ? `run a transaction of ${txn.length} steps`
      : `${joinWithAnd(txn.map(describeTxnStep))} in one transaction`,
  request_vote: ({ term, trial }) =>
    `grant a ${trial ? "pre-vote" : "vote"} for ${describeTerm(term)}`,
};

/**
 * What each reply says. A phrase completes "n0 replies that …".
 *
 * @type {Record<string, (reply: Body, request: Body) => string>}
 */
export const REPLIES = {
  echo_ok: ({ echo }) => `the echo is ${describeValue(echo)}`,
  generate_ok: ({ id }) => `the new ID is ${describeValue(id)}`,
  broadcast_ok: (reply, { message }) => `it has accepted ${describeValue(message)}`,
  add_ok: (reply, { delta, element }) => `it has added ${describeValue(delta ?? element)}`,
  read_ok: describeReadResult,
  write_ok: (reply, { key, value }) => `it has set ${describeKey(key)} to ${describeValue(value)}`,
  cas_ok: (reply, { key, to }) =>
    isCompound(to)
      ? `it has stored the new value of ${describeKey(key)}`
      : `it has changed ${describeKey(key)} to ${describeValue(to)}`,
  send_ok: ({ offset }, { key, msg }) =>
    `${describeValue(msg)} has offset ${describeValue(offset)} in ${describeKey(key)}`,
  poll_ok: describePollResult,
  commit_offsets_ok: () => "the offsets are committed",
  list_committed_offsets_ok: ({ offsets }) =>
    Object.keys(offsets).length === 0
      ? "no offsets are committed"
      : `clients have committed ${describeCommits(offsets)}`,
  txn_ok: describeTxnResult,
  gossip_ok: (reply, request) => `it has received ${describeGossip(request)}`,
  replicate_ok: (reply, request) => `it has received ${describeWrites(request)}`,
};

/**
 * What each other message carries. A phrase completes "n1 sends n0 …".
 *
 * @type {Record<string, (message: Body) => string>}
 */
export const CONTENTS = {
  // The textbook solutions
  gossip: describeGossip,
  replicate: describeWrites,
  // The gossip engine
  batch: ({ log }) =>
    log.length === 0 ? "an acknowledgement" : `a batch with ${describeExtents(log)}`,
  sync: ({ asks, batch }) =>
    asks === true
      ? "a sync request with its version vector"
      : `a sync reply with ${describeExtents(batch.log)}`,
  // Raft
  vote: ({ asked, granted }) => {
    const vote = `${asked.trial ? "pre-vote" : "vote"} for ${describeTerm(asked.term)}`;
    return granted ? `a ${vote}` : `a refusal to ${vote}`;
  },
  append_entries: describeAppendEntries,
  appended: ({ matches, index, requests }) => {
    const forwarded = requests.commands.length;
    const answer = matches
      ? `an acknowledgement of the log up to entry ${describeValue(index)}`
      : "a rejection of entries that do not continue its log";
    return forwarded === 0 ? answer : `${answer}, with ${counted(forwarded, "client command")}`;
  },
};

/** The meaning of Maelstrom's error codes. A phrase completes "n0 refuses, because …". */
export const DEFINITE_ERRORS = new Map([
  [1, "the receiver does not exist"],
  [10, "it does not support the request"],
  [11, "it is temporarily unavailable"],
  [12, "the request is malformed"],
  [14, "it has aborted the operation"],
  [20, "the key does not exist"],
  [21, "the key already exists"],
  [22, "the value is not the expected one"],
  [30, "the transaction conflicts with another one"],
]);

/** @param {unknown} value */
function isCompound(value) {
  return typeof value === "object" && value !== null;
}

/** @param {Body} request */
function describeCas({ key, from, to, create_if_not_exists: mayCreate }) {
  const name = describeKey(key);
  if (from === null && mayCreate) {
    return `create ${name} as ${describeValue(to)}`;
  }
  if (isCompound(to) && !Array.isArray(to)) {
    return `update ${name} if it has not changed`;
  }
  return `change ${name} from ${describeValue(from)} to ${describeValue(to)}`;
}

/**
 * @param {Body} reply
 * @param {Body} request
 */
function describeReadResult({ messages, value = messages }, { key }) {
  if (key !== undefined) {
    return `${describeKey(key)} is ${describeValue(value)}`;
  }
  return Array.isArray(value)
    ? `it holds ${describeValues(value)}`
    : `the value is ${describeValue(value)}`;
}

/** @param {unknown[]} values */
function describeValues(values) {
  if (values.length === 0 || values.length > MAX_LISTED_ITEMS) {
    return counted(values.length, "value");
  }
  const noun = values.length === 1 ? "value" : "values";
  return `the ${noun} ${joinWithAnd(values.map(describeValue))}`;
}

/**
 * @param {Record<string, unknown>} offsets
 * @param {string} preposition
 */
function describeSingleOffset(offsets, preposition) {
  const entries = Object.entries(offsets);
  if (entries.length !== 1) {
    return undefined;
  }
  const [[key, offset]] = entries;
  return `${describeKey(key)} ${preposition} offset ${describeValue(offset)}`;
}

/** @param {Record<string, unknown>} offsets */
function countKeys(offsets) {
  return counted(Object.keys(offsets).length, "key");
}

/** @param {Record<string, unknown>} offsets */
function describeCommits(offsets) {
  return describeSingleOffset(offsets, "up to") ?? `offsets in ${countKeys(offsets)}`;
}

/** @param {Body} reply */
function describePollResult({ msgs }) {
  const logs = Object.entries(msgs).filter(([, entries]) => entries.length > 0);
  const total = logs.reduce((sum, [, entries]) => sum + entries.length, 0);
  const keys = listOrCount(logs.map(([key]) => describeKey(key)), "key");
  return `it has found ${counted(total, "message")}${total > 0 ? " in " + keys : ""}`;
}

/** @param {[string, unknown, unknown]} step */
function describeTxnStep([action, key, value]) {
  if (action === "r") {
    return `read ${describeKey(key)}`;
  }
  return `${action === "w" ? "write" : action} ${describeValue(value)} to ${describeKey(key)}`;
}

/** @param {Body} reply */
function describeTxnResult({ txn }) {
  const reads = [];
  for (const [action, key, value] of txn) {
    if (action === "r") {
      reads.push(`${describeValue(value)} from ${describeKey(key)}`);
    }
  }
  const outcome = "the transaction has committed";
  return reads.length === 0 ? outcome : `${outcome}, and read ${listOrCount(reads, "value")}`;
}

/** @param {Body} gossip */
function describeGossip({ message, messages = [message] }) {
  return describeValues(messages);
}

/** @param {Body} request */
function describeWrites({ write, writes = [write] }) {
  /** @param {Body} each */
  const describe = each => `${describeValue(each.value)} to ${describeKey(each.key)}`;
  return `the ${writes.length === 1 ? "write" : "writes"} of ${joinWithAnd(writes.map(describe))}`;
}

/**
 * Counts the contents of a gossip batch. Encoding.java defines the form of an extent.
 *
 * @param {[string, number, unknown[]][]} extents
 */
function describeExtents(extents) {
  const updateCount = extents.reduce((sum, [, , items]) => sum + items.length, 0);
  const noticeCount = extents.filter(([name]) => name.startsWith("=")).length;
  const updates = counted(updateCount, "update");
  return noticeCount === 0 ? updates : `${updates} and ${counted(noticeCount, "stability notice")}`;
}

/** @param {Body} message */
function describeAppendEntries({ term, snapshot, prev_index: previous, entries }) {
  const parts = snapshot.length > 0 ? ["a snapshot"] : [];
  if (entries.length === 1) {
    parts.push(`log entry ${previous + 1}`);
  } else if (entries.length > 1) {
    parts.push(`log entries ${previous + 1} to ${previous + entries.length}`);
  }
  return `${joinWithAnd(parts) || "a heartbeat"} in ${describeTerm(term)}`;
}

/**
 * Names a term as the nodes' cards and logs do: by its round, without the nine random digits that
 * Terms.java appends. A user's node may count its terms from 1, and such a term is shown whole.
 *
 * @param {number} term
 */
function describeTerm(term) {
  const round = term >= TERMS_PER_ROUND ? Math.floor(term / TERMS_PER_ROUND) : term;
  return `term ${describeValue(round)}`;
}
