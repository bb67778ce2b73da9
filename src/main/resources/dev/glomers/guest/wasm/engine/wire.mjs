// The messages between the simulator and the engine. Step.java is the other end, and explains the
// fields. Numbers are big-endian, and each text or array of bytes follows its length.

import { readSync, writeSync } from "node:fs";

/**
 * @typedef {object} StepRequest
 * @property {number} node
 * @property {number} run
 * @property {number} incarnation
 * @property {number} preemptionProbability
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
const REQUEST_HEADER_BYTES = 52;

/**
 * Blocks until the next request has arrived, and returns it. Returns undefined if stdin closes.
 *
 * @returns {StepRequest | undefined}
 */
export function readRequest() {
  const header = readExactly(REQUEST_HEADER_BYTES);
  const stdin = header && readExactly(header.readInt32BE(48));
  if (header === undefined || stdin === undefined) {
    return undefined;
  }
  return {
    node: header.readInt32BE(0),
    run: header.readInt32BE(4),
    incarnation: header.readInt32BE(8),
    preemptionProbability: header.readDoubleBE(12),
    randomSeed: header.readBigInt64BE(20),
    monotonicNanos: header.readBigInt64BE(28),
    wallClockNanos: header.readBigInt64BE(36),
    mode: MODES[header.readInt32BE(44)],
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
  const message = Buffer.concat([
    int32(result.outcome),
    int64(result.value ?? 0n),
    int64(BigInt(result.elapsedNanos)),
    int32(result.preemptionCount),
    int32(result.memoryMib),
    ...withLength(result.stdout),
    ...withLength(result.stderr),
    ...withLength(Buffer.from(result.detail ?? "")),
    ...withLength(Buffer.from(result.refusal)),
    ...withLength(Buffer.from(result.observations)),
  ]);
  for (let written = 0; written < message.length; ) {
    written += writeSync(STDOUT, message, written);
  }
}

/** @param {number} value */
function int32(value) {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** @param {bigint} value */
function int64(value) {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigInt64BE(value);
  return bytes;
}

/** @param {Uint8Array} bytes */
function withLength(bytes) {
  return [int32(bytes.length), bytes];
}
