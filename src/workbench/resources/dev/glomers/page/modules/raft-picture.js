// The picture of Raft's logs, in the manner of figures 6 and 7 of the Raft paper.

import { cellRow, choosePositions, element, picture, tint } from "./picture-elements.js";
import { Timeline, getOrCreate } from "./timeline.js";
import { parseJson, shorten } from "./value-text.js";

const CELL_WIDTH = 70;
const MAX_ROWS = 9;

/** The number of characters that fit into the second line of a cell. */
const MAX_OPERANDS_LENGTH = 11;

/**
 * The state that a Raft server shows (see SafetyInvariants.java).
 *
 * @typedef {object} Server
 * @property {string} role
 * @property {number} term the current term
 * @property {number} committed the commit index
 * @property {number} log the index of the last entry
 * @property {number} snapshot the index of the last entry that the snapshot has replaced
 * @property {Record<string, number>} termStarts the index of each term's first entry in the log
 */

export class RaftPicture {
  /**
   * The states of each server. A killed server keeps its last state.
   *
   * @type {Map<string, Timeline<Server>>}
   */
  #statesByNode = new Map();

  /**
   * The JSON text of each command, by term and index, which together identify a log entry.
   *
   * @type {Map<string, string>}
   */
  #commands = new Map();

  #run;

  /** @param {import("./pictures.js").Run} run */
  constructor(run) {
    this.#run = run;
  }

  /**
   * @param {number} eventIndex
   * @param {string} node
   * @param {{commands?: Record<string, string | null> | null}} changes
   */
  recordChanges(eventIndex, node, changes) {
    const server = this.#run.state(node, eventIndex + 1).holds;
    if (!server.termStarts) {
      return;
    }
    getOrCreate(this.#statesByNode, node, () => new Timeline()).set(eventIndex, server);
    for (const [index, command] of Object.entries(changes.commands ?? {})) {
      if (command !== null) {
        this.#commands.set(`${termAt(server, Number(index))} ${index}`, command);
      }
    }
  }

  /**
   * @param {number} eventCount
   * @param {number} width in pixels
   */
  draw(eventCount, width) {
    const { ids } = this.#run;
    const nodes = ids.slice(0, MAX_ROWS);
    const servers = nodes.map((node) => this.#serverAt(node, eventCount));
    const positions = chooseIndices(
      servers.flatMap((server) => server ?? []),
      width / CELL_WIDTH,
    );
    const indices = cellRow(positions, CELL_WIDTH, (index) => element("small", String(index)));
    return picture(
      "raft",
      nodes.length < ids.length ? `Raft logs of ${MAX_ROWS} of ${ids.length} nodes` : "Raft logs",
      [
        "Each column is a log index, and each entry shows its term and its command; ",
        "entries after the ",
        element("span.cell.commit-mark", "commit index"),
        " are ",
        element("span.cell.pending", "not yet known to be committed"),
        ".",
      ],
      indices,
      nodes.map((node, row) => this.#drawServer(node, servers[row], positions, eventCount)),
    );
  }

  /**
   * Returns a server's state, or undefined while the server starts and has shown no state yet.
   *
   * @param {string} node
   * @param {number} eventCount
   */
  #serverAt(node, eventCount) {
    const { status, holds } = this.#run.state(node, eventCount);
    const isStarting = status !== "killed" && !holds.termStarts;
    return isStarting ? undefined : this.#statesByNode.get(node)?.at(eventCount);
  }

  /**
   * @param {string} node
   * @param {Server | undefined} server
   * @param {(number | null)[]} positions
   * @param {number} eventCount
   */
  #drawServer(node, server, positions, eventCount) {
    const { status } = this.#run.state(node, eventCount);
    const role = status === "running" ? (server?.role ?? "starting") : status;
    const facts = server && [
      ` · term ${server.term} · commit index ${server.committed}`,
      server.snapshot > 0 && ` · snapshot to ${server.snapshot}`,
    ];
    const roleLabel = element(role === "leader" ? "span.leader" : "span", role);
    return element(
      status === "killed" ? "div.server.killed" : "div.server",
      element("p", element("b", node), " ", roleLabel, element("small", facts)),
      cellRow(positions, CELL_WIDTH, (index) => this.#drawEntry(server, index)),
    );
  }

  /**
   * @param {Server | undefined} server
   * @param {number} index
   */
  #drawEntry(server, index) {
    if (!server || index > server.log) {
      return element("span.vacant");
    }
    const isInSnapshot = index <= server.snapshot;
    const term = termAt(server, index);
    const command = this.#commands.get(`${term} ${index}`);
    const { name, operands } = describeCommand(command);
    const heading = element("span", element("b", String(term)), name && ` · ${name}`);
    const cell = isInSnapshot
      ? element("span.cell.snapshot", element("small", "snapshot"))
      : element("span.cell", heading, element("small", shorten(operands, MAX_OPERANDS_LENGTH)));
    cell.classList.toggle("pending", index > server.committed);
    cell.classList.toggle("commit-mark", index === server.committed);
    cell.title = isInSnapshot
      ? `The snapshot has replaced entry ${index}.`
      : `Entry ${index}, term ${term}: ${shorten(command || name, 200)}`;
    return tint(cell, term);
  }
}

/**
 * Chooses the log indices to draw: the ends of the logs and the commit indices with their
 * neighbours, and both sides of the latest change of term and of the snapshot boundary.
 *
 * @param {Server[]} servers
 * @param {number} room the available width, in cells
 */
function chooseIndices(servers, room) {
  const ends = servers.map((server) => server.log).sort((a, b) => b - a);
  const termStart = Math.max(0, ...servers.flatMap((server) => Object.values(server.termStarts)));
  const snapshot = Math.max(0, ...servers.map((server) => server.snapshot));
  const boundaries = [termStart - 1, snapshot].filter((index) => index > 0);
  const focusPoints = [...ends, ...servers.map((server) => server.committed)];
  const landmarks = boundaries.flatMap((index) => [index, index + 1]);
  return choosePositions({ first: 1, last: ends[0] ?? 0, focusPoints, landmarks }, room);
}

/**
 * Returns the term of an entry in a server's log, or 0 if the snapshot has replaced the entry.
 *
 * @param {Server} server
 * @param {number} index
 */
function termAt(server, index) {
  const startedTerms = Object.entries(server.termStarts).filter(([, start]) => start <= index);
  return Math.max(0, ...startedTerms.map(([term]) => Number(term)));
}

/**
 * Describes a command of lin-kv or txn-list-append. Any other command has an empty description.
 *
 * @param {string | undefined} json
 */
function describeCommand(json) {
  if (json === "") {
    return { name: "no-op", operands: "" };
  }
  const command = parseJson(json ?? "") ?? {};
  const [key, value, from, to] = ["key", "value", "from", "to"].map((name) =>
    JSON.stringify(command[name]),
  );
  if (!key) {
    return { name: command.txn ? "txn" : "", operands: "" };
  }
  if (to) {
    return { name: "cas", operands: `key ${key}: ${from}→${to}` };
  }
  return value
    ? { name: "write", operands: `key ${key}: ${value}` }
    : { name: "read", operands: `key ${key}` };
}
