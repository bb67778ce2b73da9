// The messages between the simulator and the engine. Step.java is the other end, and explains the
// fields. Each message is a frame: its length, followed by its fields in big-endian byte order.

import { readSync, writeSync } from "node:fs";

/**
 * @typedef {object} StepRequest
 * @property {number} node
 * @property {number} run
 * @property {number} incarnation
 * @property {number} preemptionThreshold
 * @property {bigint} randomSeed
 * @property {bigint} monotonicNanos
 * @property {bigint} wallClockNanos
 * @property {number} mode a value of {@link Mode}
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

/** The positions of the constants in the enum Step.Mode. */
export const Mode = { RUN: 0, RUN_OBSERVED: 1, DUMP_GOROUTINES: 2 };

export const NO_TIMEOUT = -1n;

const STDIN = 0;
const STDOUT = 1;
const LENGTH_BYTES = 4;
const RESULT_HEADER_BYTES = 49;

/** Holds any ordinary frame, so that one system call reads it. Only one frame is ever in flight. */
const inbox = Buffer.alloc(1 << 16);

/** Blocks until the next frame has arrived, and returns it. Returns undefined if stdin closes. */
export function readFrame() {
  const received = readAtLeast(inbox, 0, LENGTH_BYTES);
  if (received === 0) {
    return undefined;
  }
  const frame = Buffer.allocUnsafe(inbox.readInt32BE(0));
  const copied = inbox.copy(frame, 0, LENGTH_BYTES, received);
  return readAtLeast(frame, copied, frame.length) === 0 ? undefined : frame;
}

/**
 * Fills a buffer up to `minimum` or beyond, and returns the filled length, or 0 if stdin closes.
 *
 * @param {Buffer} buffer
 * @param {number} filled the number of bytes that the buffer already holds
 * @param {number} minimum
 */
function readAtLeast(buffer, filled, minimum) {
  while (filled < minimum) {
    const count = readSync(STDIN, buffer, filled, buffer.length - filled, null);
    if (count === 0) {
      return 0;
    }
    filled += count;
  }
  return filled;
}

/**
 * @param {Buffer} frame
 * @returns {StepRequest}
 */
export function parseRequest(frame) {
  return {
    node: frame.readInt32BE(0),
    run: frame.readInt32BE(4),
    incarnation: frame.readInt32BE(8),
    preemptionThreshold: frame.readInt32BE(12),
    randomSeed: frame.readBigInt64BE(16),
    monotonicNanos: frame.readBigInt64BE(24),
    wallClockNanos: frame.readBigInt64BE(32),
    mode: frame.readUInt8(40),
    stdin: frame.subarray(41),
  };
}

/** Answers the first frame, which holds the module, with an empty frame. */
export function acknowledgeModule() {
  writeSync(STDOUT, Buffer.alloc(LENGTH_BYTES));
}

/** @param {StepResult} result */
export function writeResult(result) {
  const detail = Buffer.from(result.detail ?? "");
  const refusal = Buffer.from(result.refusal);
  const observations = Buffer.from(result.observations);
  const header = Buffer.allocUnsafe(RESULT_HEADER_BYTES);
  const { stdout, stderr } = result;
  const frame = Buffer.concat([header, stdout, stderr, detail, refusal, observations]);
  frame.writeInt32BE(frame.length - LENGTH_BYTES, 0);
  frame.writeUInt8(result.outcome, 4);
  frame.writeBigInt64BE(result.value ?? 0n, 5);
  frame.writeBigInt64BE(BigInt(result.elapsedNanos), 13);
  frame.writeInt32BE(result.preemptionCount, 21);
  frame.writeInt32BE(result.memoryMib, 25);
  frame.writeInt32BE(stdout.length, 29);
  frame.writeInt32BE(stderr.length, 33);
  frame.writeInt32BE(detail.length, 37);
  frame.writeInt32BE(refusal.length, 41);
  frame.writeInt32BE(observations.length, 45);
  for (let written = 0; written < frame.length; ) {
    written += writeSync(STDOUT, frame, written);
  }
}
