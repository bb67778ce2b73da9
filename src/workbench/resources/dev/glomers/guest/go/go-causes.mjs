// Ties each goroutine to the line of stdin that it works on. A goroutine that decodes a line as
// JSON works on that line, and so does every goroutine that it then starts. The tie depends neither
// on timing nor on the number of lines that one read returns.
//
// For example, with Maelstrom's library:
//
//   event                                    tasks afterwards
//   goroutine 1 decodes line 7               1 works on line 7
//   goroutine 1 starts goroutine 20          20 is the handler of line 7
//   goroutine 1 decodes line 8               1 works on line 8, and is known to be an event loop
//   goroutine 20 starts goroutine 21         21 works on line 7, but is not its handler
//   goroutine 21 ranges over a channel       21 works on no line, as it takes work from a queue

/** The cause of a goroutine that works on no known line. */
export const NO_CAUSE = -1;

/**
 * @typedef {object} Task What one goroutine works on.
 * @property {number} cause the number of a line of stdin, counted from 0, or NO_CAUSE
 * @property {boolean} isHandler whether the goroutine, or else its parent, has decoded that line
 * @property {number} decodedLines the number of lines that the goroutine itself has decoded
 */

/**
 * Returns whether a goroutine decodes one line after another.
 *
 * @param {Task} task
 */
function isEventLoop(task) {
  return task.decodedLines > 1;
}

export class Causes {
  /** @type {Map<string, number>} */
  #numbersByLine = new Map();
  #lineCount = 0;

  /** The highest number of a line that any goroutine has decoded. */
  #lastDecodedLine = NO_CAUSE;

  /** @type {Map<number, Task>} */
  #tasksByGoroutine = new Map();

  /** @param {Uint8Array} input whole lines that have arrived on stdin */
  addInput(input) {
    for (const line of Buffer.from(input).toString("latin1").split("\n").slice(0, -1)) {
      this.#numbersByLine.set(line, this.#lineCount++);
    }
  }

  /**
   * @param {number} goroutine
   * @returns {Task}
   */
  taskOf(goroutine) {
    const unknown = { cause: NO_CAUSE, isHandler: false, decodedLines: 0 };
    return this.#tasksByGoroutine.get(goroutine) ?? unknown;
  }

  /**
   * Returns what a goroutine works on now. A decoder that waits for its line works on none yet.
   *
   * @param {number} goroutine
   * @returns {Task}
   */
  currentTaskOf(goroutine) {
    const task = this.taskOf(goroutine);
    return task.cause < this.#lineCount ? task : { ...task, cause: NO_CAUSE, isHandler: false };
  }

  /**
   * Notes that a goroutine is ready to run, which it is for the first time at its go statement.
   *
   * @param {number} goroutine
   * @param {number} parent
   */
  onReady(goroutine, parent) {
    if (!this.#tasksByGoroutine.has(goroutine)) {
      const { cause, decodedLines } = this.taskOf(parent);
      const isHandler = cause !== NO_CAUSE && decodedLines > 0;
      this.#tasksByGoroutine.set(goroutine, { cause, isHandler, decodedLines: 0 });
    }
  }

  /**
   * @param {number} goroutine
   * @param {Uint8Array} json the text that the goroutine is about to decode
   */
  onDecode(goroutine, json) {
    const cause = this.#numbersByLine.get(Buffer.from(json).toString("latin1").trim());
    if (cause !== undefined) {
      this.#tie(goroutine, cause);
    }
  }

  /**
   * Notes that a goroutine decodes the next line of stdin, which may not have arrived yet.
   *
   * @param {number} goroutine
   */
  onDecodeOfNextLine(goroutine) {
    this.#tie(goroutine, this.#lastDecodedLine + 1);
  }

  /**
   * @param {number} goroutine
   * @param {number} cause
   */
  #tie(goroutine, cause) {
    const task = this.taskOf(goroutine);
    if (cause !== task.cause || task.decodedLines === 0) {
      const decodedLines = task.decodedLines + 1;
      this.#tasksByGoroutine.set(goroutine, { cause, isHandler: true, decodedLines });
    }
    this.#lastDecodedLine = Math.max(this.#lastDecodedLine, cause);
  }

  /**
   * Notes a select statement. An event loop is then done with its latest line, and may next send a
   * message because of a timer.
   *
   * @param {number} goroutine
   */
  onSelect(goroutine) {
    if (isEventLoop(this.taskOf(goroutine))) {
      this.release(goroutine);
    }
  }

  /**
   * Notes an iteration of a range loop over a channel. A handler collects its results in this way,
   * but any other goroutine takes work from a queue that every request may have filled.
   *
   * @param {number} goroutine
   */
  onRangeOverChannel(goroutine) {
    const task = this.taskOf(goroutine);
    if (!task.isHandler || isEventLoop(task)) {
      this.release(goroutine);
    }
  }

  /**
   * Ends a goroutine's tie to a line.
   *
   * @param {number} goroutine
   */
  release(goroutine) {
    const task = { ...this.taskOf(goroutine), cause: NO_CAUSE, isHandler: false };
    this.#tasksByGoroutine.set(goroutine, task);
  }
}
