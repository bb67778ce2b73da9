// The WASI calls for time, random numbers, the command line, the environment and waiting.

import { GUEST_ENVIRONMENT } from "./environment.mjs";
import { Errno } from "./errno.mjs";
import { WasiCalls } from "./wasi-calls.mjs";
import { NO_TIMEOUT, Outcome } from "./wire.mjs";

/**
 * @typedef {object} Subscription An event that `poll_oneoff` waits for.
 * @property {bigint} userData
 * @property {number} type
 * @property {boolean} isStdin
 * @property {bigint} [deadline] for a clock, the time on the monotonic clock
 */

const WALL_CLOCK = 0;
const CLOCK_EVENT = 0;
const READ_EVENT = 1;
const ABSOLUTE_TIME_FLAG = 1;
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;

const ENVIRONMENT = [...GUEST_ENVIRONMENT].map(([name, value]) => `${name}=${value}`);

export class ProcessCalls extends WasiCalls {
  #args = ["node", ...this.guest.program.args];

  /** @type {(countOut: number, sizeOut: number) => void} */
  args_sizes_get(countOut, sizeOut) {
    this.#measureStrings(this.#args, countOut, sizeOut);
  }

  /** @type {(pointersOut: number, textOut: number) => void} */
  args_get(pointersOut, textOut) {
    this.#copyStrings(this.#args, pointersOut, textOut);
  }

  /** @type {(countOut: number, sizeOut: number) => void} */
  environ_sizes_get(countOut, sizeOut) {
    this.#measureStrings(ENVIRONMENT, countOut, sizeOut);
  }

  /** @type {(pointersOut: number, textOut: number) => void} */
  environ_get(pointersOut, textOut) {
    this.#copyStrings(ENVIRONMENT, pointersOut, textOut);
  }

  /** @type {(clock: number, resolutionOut: number) => void} */
  clock_res_get(_clock, resolutionOut) {
    this.memory.setU64(resolutionOut, 1);
  }

  /** @type {(clock: number, precision: bigint, timeOut: number) => void} */
  clock_time_get(clock, _precision, timeOut) {
    this.guest.advanceClock();
    this.memory.setU64(timeOut, this.#timeOf(clock));
  }

  /** @type {(bufferOut: number, length: number) => void} */
  random_get(bufferOut, length) {
    this.memory.bytes(bufferOut, length).set(this.guest.randomBytes(length));
  }

  sched_yield() {
    return this.guest.threads?.yield();
  }

  /** @type {(status: number) => void} */
  proc_exit(status) {
    if (!this.guest.refusals.doubts.isExitOwnFault) {
      this.guest.refusals.doubts.add("exit", "gave up before it had read any input");
    }
    this.guest.hooks.onExit?.();
    this.guest.end({ outcome: Outcome.EXITED, value: BigInt(status) });
  }

  /** @type {(address: number, eventsOut: number, count: number, countOut: number) => unknown} */
  poll_oneoff(address, eventsOut, count, countOut) {
    /** @type {Subscription[]} */
    const subscriptions = [];
    for (let index = 0; index < count; index++) {
      subscriptions.push(this.#readSubscription(address + index * SUBSCRIPTION_BYTES));
    }
    return count === 0 ? Errno.INVAL : this.#poll(subscriptions, eventsOut, countOut);
  }

  /**
   * Reports the events that have occurred, and waits if there is none yet.
   *
   * @param {Subscription[]} subscriptions
   * @param {number} eventsOut
   * @param {number} countOut
   * @returns {number | Promise<number>}
   */
  #poll(subscriptions, eventsOut, countOut) {
    const now = this.guest.monotonicNanos;
    let eventCount = 0;
    let outcome = Outcome.SLEEPS;
    let timeout = NO_TIMEOUT;
    for (const subscription of subscriptions) {
      const { deadline, isStdin } = subscription;
      if (deadline !== undefined && deadline > now) {
        timeout = timeout === NO_TIMEOUT || deadline - now < timeout ? deadline - now : timeout;
      } else if (isStdin && this.guest.stdin.length === 0) {
        outcome = Outcome.POLLS_STDIN;
      } else {
        this.#writeEvent(subscription, eventsOut + eventCount++ * EVENT_BYTES);
      }
    }
    if (eventCount === 0) {
      const pollAgain = () => this.#poll(subscriptions, eventsOut, countOut);
      return this.guest.wait({ outcome, value: timeout }, pollAgain);
    }
    this.memory.setU32(countOut, eventCount);
    return Errno.SUCCESS;
  }

  /** @type {(subscription: Subscription, eventOut: number) => void} */
  #writeEvent({ userData, type }, eventOut) {
    const { view } = this.memory;
    view.setBigUint64(eventOut, userData, true);
    view.setUint16(eventOut + 8, Errno.SUCCESS, true);
    view.setUint8(eventOut + 10, type);
    view.setBigUint64(eventOut + 16, 0n, true); // The number of bytes that are ready
    view.setUint16(eventOut + 24, 0, true); // The flags
  }

  /**
   * @param {number} address
   * @returns {Subscription}
   */
  #readSubscription(address) {
    const { view } = this.memory;
    const userData = view.getBigUint64(address, true);
    const type = view.getUint8(address + 8);
    const clockOrFd = view.getUint32(address + 16, true);
    if (type !== CLOCK_EVENT) {
      const isStdin = this.descriptors.refersTo(clockOrFd, this.guest.stdin);
      return { userData, type, isStdin: isStdin && type === READ_EVENT };
    }
    const time = view.getBigUint64(address + 24, true);
    const isAbsolute = (view.getUint16(address + 40, true) & ABSOLUTE_TIME_FLAG) !== 0;
    const timeout = isAbsolute ? time - this.#timeOf(clockOrFd) : time;
    return { userData, type, isStdin: false, deadline: this.guest.monotonicNanos + timeout };
  }

  /** @param {number} clock */
  #timeOf(clock) {
    return clock === WALL_CLOCK ? this.guest.wallClockNanos : this.guest.monotonicNanos;
  }

  /** @type {(strings: string[], countOut: number, sizeOut: number) => void} */
  #measureStrings(strings, countOut, sizeOut) {
    this.memory.setU32(countOut, strings.length);
    this.memory.setU32(sizeOut, Buffer.byteLength(strings.join("")) + strings.length);
  }

  /** @type {(strings: string[], pointersOut: number, textOut: number) => void} */
  #copyStrings(strings, pointersOut, textOut) {
    strings.forEach((string, index) => {
      const bytes = Buffer.from(string + "\0");
      this.memory.setU32(pointersOut + 4 * index, textOut);
      this.memory.bytes(textOut, bytes.length).set(bytes);
      textOut += bytes.length;
    });
  }
}
