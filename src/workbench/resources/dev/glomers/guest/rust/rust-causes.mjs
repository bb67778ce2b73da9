// Ties a thread to the line of stdin that it handles, if the node starts a thread for each request.
// The evidence is that the thread starts, and replies to that request alone, within one step. An
// older thread is tied to no line, because it may work on many messages in turn.

export class Causes {
  /** @type {string[]} */
  #linesOfStep = [];
  #earlierLineCount = 0;

  /** The highest ID of a thread that has run, now and when the step began. */
  #newestThread = 0;
  #newestEarlierThread = 0;

  /**
   * The text that each new thread has written to stdout in this step.
   *
   * @type {Map<number, string>}
   */
  #outputs = new Map();

  /** @type {Map<number, number | undefined>} */
  #causesByThread = new Map();

  /** @param {Uint8Array} input whole lines that have arrived on stdin */
  onStepBegin(input) {
    this.#earlierLineCount += this.#linesOfStep.length;
    this.#linesOfStep = Buffer.from(input).toString().split("\n").slice(0, -1);
    this.#newestEarlierThread = this.#newestThread;
    this.#outputs.clear();
    this.#causesByThread.clear();
  }

  /** @param {number} thread */
  onScheduled(thread) {
    this.#newestThread = Math.max(this.#newestThread, thread);
  }

  /**
   * @param {number} thread
   * @param {Uint8Array} bytes
   */
  onOutput(thread, bytes) {
    if (thread > this.#newestEarlierThread) {
      this.#outputs.set(thread, (this.#outputs.get(thread) ?? "") + Buffer.from(bytes).toString());
    }
  }

  /**
   * Returns the number of a thread's line, counted from 0, once the step has ended.
   *
   * @param {number} thread
   */
  causeOf(thread) {
    if (!this.#causesByThread.has(thread)) {
      this.#causesByThread.set(thread, this.#findRequest(this.#outputs.get(thread) ?? ""));
    }
    return this.#causesByThread.get(thread);
  }

  /** @param {string} output */
  #findRequest(output) {
    const messages = output.split("\n").slice(0, -1).map(parse);
    const replies = messages.filter((message) => Number.isInteger(message?.body?.in_reply_to));
    if (replies.length !== 1) {
      return undefined;
    }
    const [{ dest, body }] = replies;
    const index = this.#linesOfStep
      .map(parse)
      .findIndex((request) => request?.src === dest && request?.body?.msg_id === body.in_reply_to);
    return index < 0 ? undefined : this.#earlierLineCount + index;
  }
}

/** @param {string} line */
function parse(line) {
  try {
    return JSON.parse(line);
  } catch {
    return undefined; // The simulator reports a line that is no message.
  }
}
