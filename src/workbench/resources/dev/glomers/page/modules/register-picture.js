// The picture of the transactional registers, with one column for each node.

import { element, picture, tint } from "./picture-elements.js";
import { RegisterHistory, isOlder } from "./register-history.js";
import { compareKeys, countOf, keyName, shorten, summarize } from "./value-text.js";

/** @typedef {import("./register-history.js").Transaction} Transaction */

const MAX_KEY_ROWS = 8;
const MAX_TRANSACTION_ROWS = 3;

/** The least width of a node's column, in pixels. */
const MIN_COLUMN_WIDTH = 80;

/** The share of the table's width that pictures.css leaves for the columns of the nodes. */
const NODES_SHARE = 0.64;

export class RegisterPicture {
  history = new RegisterHistory();
  #run;

  /** @param {import("./pictures.js").Run} run */
  constructor(run) {
    this.#run = run;
  }

  /** @param {number} eventCount */
  #shownKeys(eventCount) {
    return this.history.writtenKeys.at(eventCount).slice(0, MAX_KEY_ROWS).sort(compareKeys);
  }

  /**
   * Returns whether another node holds a newer value. Replies do not reveal which value is newer,
   * so without timestamps, this method returns whether another node showed a different value.
   *
   * @param {string} node
   * @param {string} key
   * @param {number} eventCount
   */
  #isBehind(node, key, eventCount) {
    const own = this.history.register(node, key, eventCount);
    return this.#run.ids.some((otherNode) => {
      const other = this.history.register(otherNode, key, eventCount);
      return this.history.isInspectable
        ? isOlder(own?.timestamp, other?.timestamp)
        : Boolean(own && other && own.value !== other.value);
    });
  }

  /**
   * Returns the content of a node's card.
   *
   * @param {string} node
   * @param {number} eventCount
   */
  describe(node, eventCount) {
    const { isInspectable } = this.history;
    const keys = this.#shownKeys(eventCount);
    const behindCount = keys.filter((key) => this.#isBehind(node, key, eventCount)).length;
    const writer = this.history.latestChange(node, eventCount)?.writer;
    const share = `${behindCount} of ${countOf(keys.length, "recent key")}`;
    const difference = isInspectable ? `behind on ${share}` : `differs on ${share}`;
    const agreement = isInspectable ? "all recent keys are up to date" : "no difference seen";
    return {
      headline: writer ? `T${writer.number}` : "",
      unit: isInspectable ? "applied last" : "seen last",
      progress: keys.length - behindCount,
      goal: keys.length,
      notes: behindCount > 0 ? [difference, share] : [agreement],
    };
  }

  /**
   * @param {number} eventCount
   * @param {number} width in pixels
   */
  draw(eventCount, width) {
    const { ids } = this.#run;
    const nodes = ids.slice(0, Math.max(2, Math.floor((width * NODES_SHARE) / MIN_COLUMN_WIDTH)));
    const keys = this.#shownKeys(eventCount);
    const headings = nodes.map((node) =>
      element("th", node, this.#isKilled(node, eventCount) && element("small.bad", " killed")),
    );
    const selection = nodes.length < ids.length ? ` at ${nodes.length} of ${ids.length} nodes` : "";
    const { isInspectable } = this.history;
    return picture(
      "registers",
      isInspectable ? `Registers${selection}` : `Registers${selection}, as replies showed them`,
      [
        isInspectable
          ? "Each value has the colour of the transaction that wrote it, a node's "
          : "A node may hold newer values than it last read or wrote for a client; its ",
        tint(element("span.version.fresh", "latest change"), 1),
        " is filled in, and ",
        element("span.differs", "≠"),
        " marks a key on which nodes differ.",
        isInspectable &&
          " The write with the greater timestamp wins, even if it was requested earlier.",
      ],
      element(
        "table",
        element("tr", element("th"), headings),
        keys.map((key) => this.#drawKey(key, nodes, eventCount)),
        isInspectable && this.#drawTransactions(keys, nodes, eventCount),
      ),
      keys.length === 0 && element("p.nothing", "No transaction has written a key yet."),
    );
  }

  /**
   * @param {string} node
   * @param {number} eventCount
   */
  #isKilled(node, eventCount) {
    return this.#run.state(node, eventCount).status === "killed";
  }

  /**
   * @param {string} key
   * @param {string[]} nodes
   * @param {number} eventCount
   */
  #drawKey(key, nodes, eventCount) {
    const behindNodes = nodes.filter(
      (node) => !this.#isKilled(node, eventCount) && this.#isBehind(node, key, eventCount),
    );
    const cells = nodes.map((node) => {
      const register = this.history.register(node, key, eventCount);
      const isOlderValue = this.history.isInspectable && behindNodes.includes(node);
      if (!register?.writer) {
        const absent = this.history.isInspectable ? "–" : "?";
        return element("td.nothing", register ? summarize(register.value, 8) : absent);
      }
      const { value, writer, changedAt } = register;
      const version = element("span.version", element("b", summarize(value, 6)), " ");
      version.append(element("small", `T${writer.number}`));
      const latestChange = this.history.latestChange(node, eventCount);
      version.classList.toggle("fresh", changedAt === latestChange?.changedAt);
      const otherNode = nodes.find((each) => each !== node) ?? node;
      const winner = this.history.register(otherNode, key, eventCount)?.writer;
      const remark =
        isOlderValue &&
        this.#run.ids.length === 2 &&
        winner &&
        element("small.older", ` loses to T${winner.number}`);
      return element("td", tint(version, writer.number), remark);
    });
    const differs = behindNodes.length > 0;
    const label = element("th", `key ${shorten(keyName(key), 8)}`, differs && element("b", " ≠"));
    return element(differs ? "tr.key.differs" : "tr.key", label, cells);
  }

  /**
   * Draws where the latest transactions with several writes are visible. A transaction that some
   * node shows only in part takes precedence over later transactions.
   *
   * @param {string[]} keys
   * @param {string[]} nodes
   * @param {number} eventCount
   */
  #drawTransactions(keys, nodes, eventCount) {
    const { history } = this;
    const halfVisible = nodes.flatMap((node) =>
      keys
        .flatMap((key) => history.register(node, key, eventCount)?.writer ?? [])
        .filter((writer) => history.visibility(writer, node, eventCount) === "half visible"),
    );
    const rows = [...new Set([...halfVisible, ...history.multiKeyTransactions.at(eventCount)])]
      .slice(0, MAX_TRANSACTION_ROWS)
      .sort((a, b) => b.number - a.number)
      .map((transaction) => this.#drawTransaction(transaction, nodes, eventCount));
    const heading = element("th", "Do the writes of a transaction appear together?");
    heading.setAttribute("colspan", String(nodes.length + 1));
    return rows.length > 0 ? [element("tr.section", heading), ...rows] : [];
  }

  /**
   * @param {Transaction} transaction
   * @param {string[]} nodes
   * @param {number} eventCount
   */
  #drawTransaction(transaction, nodes, eventCount) {
    const name = tint(element("span.version", `T${transaction.number}`), transaction.number);
    const writes = [...transaction.writes].map(([key, value]) => `${keyName(key)}=${value}`);
    const cells = nodes.map((node) => {
      const visibility = this.history.visibility(transaction, node, eventCount);
      return this.#isKilled(node, eventCount)
        ? element("td.nothing", "–")
        : element(`td.${visibility.replace(" ", "-")}`, visibility);
    });
    const label = element("th", name, element("small", ` ${shorten(writes.join(", "), 32)}`));
    return element("tr.transaction", label, cells);
  }
}
