// The messages between the simulator and the engine. Step.java is the other end, and explains the
// fields. Numbers are big-endian, and each text or array of bytes follows its length.

import { readSync, writeSync } from "node:fs";

/**
 * @typedef {object} StepRequest
 * @property {number} node
 * @property {number} run
 * @property {number} incarnation
 * @property {number} preemptionProbability
 * @property {boolean} interleaves
 * @property {number} maxPreemptions
 * @property {bigint} randomSeed
 * @property {bigint} monotonicNanos
 * @property {bigint} wallClockNanos
 * @property {(typeof MODES)[number]} mode
 * @property {Uint8Array} stdin
 *
 * @typedef {object} StepEnd The reason why a step has ended.
 * @property {number} outcome a value of {@link Outcome}
 * @property {bigint} [value] the guest's timeout in nanoseconds, or its exit status
 * @property {string} [detail] the name of a function, or the text of an error
 *
 * @typedef {object} StepEffects
 * @property {number} elapsedNanos
 * @property {number} preemptionCount
 * @property {number} memoryMib
 * @property {Uint8Array} stdout
 * @property {Uint8Array} stderr
 * @property {string} refusal
 * @property {string} doubt
 * @property {string} sharingDoubt
 * @property {string[]} claims stay in the engine, which compares them with those of other nodes
 * @property {string} observations
 *
 * @typedef {StepEnd & StepEffects} StepResult
 */

/** The positions of the constants in the enum Step.Outcome. */
export const Outcome = {
  SLEEPS: 0,
  POLLS_STDIN: 1,
  BLOCKS_ON_STDIN: 2,
  EXITED: 3,
  SPINS: 4,
  STACK_OVERFLOW: 5,
  TRAPPED: 6,
  TOO_MUCH_DATA: 7,
};

const WAITING_OUTCOMES = [Outcome.SLEEPS, Outcome.POLLS_STDIN, Outcome.BLOCKS_ON_STDIN];

/**
 * Returns whether a guest can be resumed after a step that has ended for this reason.
 *
 * @param {StepEnd} reason
 */
export function isWaiting({ outcome }) {
  return WAITING_OUTCOMES.includes(outcome);
}

/** The constants of the enum Step.Mode, in their order. */
const MODES = /** @type {const} */ (["run", "run-observed", "dump-threads"]);

export const NO_TIMEOUT = -1n;

const STDIN = 0;
const STDOUT = 1;
const REQUEST_HEADER_BYTES = 57;
const RESULT_HEADER_BYTES = 28;
const NO_BYTES = Buffer.alloc(0);

/**
 * Blocks until the next request has arrived, and returns it. Returns undefined if stdin closes.
 *
 * @returns {StepRequest | undefined}
 */
export function readRequest() {
  const header = readExactly(REQUEST_HEADER_BYTES);
  const stdin = header && readExactly(header.readInt32BE(53));
  if (header === undefined || stdin === undefined) {
    return undefined;
  }
  return {
    node: header.readInt32BE(0),
    run: header.readInt32BE(4),
    incarnation: header.readInt32BE(8),
    preemptionProbability: header.readDoubleBE(12),
    interleaves: header[20] === 1,
    maxPreemptions: header.readInt32BE(21),
    randomSeed: header.readBigInt64BE(25),
    monotonicNanos: header.readBigInt64BE(33),
    wallClockNanos: header.readBigInt64BE(41),
    mode: MODES[header.readInt32BE(49)],
    stdin,
  };
}

/**
 * Returns the next bytes of stdin, or undefined if stdin closes first.
 *
 * @param {number} length
 */
function readExactly(length) {
  const bytes = Buffer.allocUnsafe(length);
  for (let filled = 0; filled < length; ) {
    const count = readSync(STDIN, bytes, filled, length - filled, null);
    if (count === 0) {
      return undefined;
    }
    filled += count;
  }
  return bytes;
}

/** @param {StepResult} result */
export function writeResult(result) {
  const { detail = "", refusal, doubt, sharingDoubt, observations } = result;
  const texts = [detail, refusal, doubt, sharingDoubt, observations];
  const arrays = [result.stdout, result.stderr, ...texts.map(bytesOf)];
  const length = arrays.reduce((sum, bytes) => sum + 4 + bytes.length, RESULT_HEADER_BYTES);
  const message = Buffer.allocUnsafe(length);
  let offset = message.writeInt32BE(result.outcome);
  offset = message.writeBigInt64BE(result.value ?? 0n, offset);
  offset = message.writeBigInt64BE(BigInt(result.elapsedNanos), offset);
  offset = message.writeInt32BE(result.preemptionCount, offset);
  offset = message.writeInt32BE(result.memoryMib, offset);
  for (const bytes of arrays) {
    offset = message.writeInt32BE(bytes.length, offset);
    message.set(bytes, offset);
    offset += bytes.length;
  }
  for (let written = 0; written < length; ) {
    written += writeSync(STDOUT, message, written);
  }
}

/** @param {string} text */
function bytesOf(text) {
  return text === "" ? NO_BYTES : Buffer.from(text);
}
